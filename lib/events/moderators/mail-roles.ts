import { visitor } from '#lib/auth/actor'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { eventCard, isOver, subjectOf } from '#lib/events/mail-parts'
import { joinLink } from '#lib/events/rules'
import { findEvent } from '#lib/events/store'
import type { MailTemplates } from '#lib/mail/kinds'
import { type MailBlock, renderMail } from '#lib/mail/layout'
import { paths } from '#lib/paths'
import { getSite } from '#lib/site/queries'
import { findModeratedEvent } from './store-roles.ts'

const becauseModerator = 'You got this email because an organizer asked you to moderate.'

/** The next steps in a moderator's email. A draft gets no links, because moderators can't see drafts. */
function nextSteps(event: Event & { invited: boolean }): MailBlock[] {
  const url = env().siteUrl
  if (event.status === 'draft') return [{ text: 'It isn’t published yet. We’ll email you once it is.' }]
  if (isOver(event))
    return [
      { text: 'This event is over. You can still edit its notes, and an organizer publishes them.' },
      { link: { label: 'Edit notes', url: url + paths.organizeNotes(event.id) } },
    ]
  if (event.invited)
    return [
      { text: 'Sign in with this email address to accept. You then run its board: phases, topics, and the timer.' },
      { link: { label: 'Sign in to moderate', url: url + paths.signIn(paths.board(event.slug)) } },
    ]
  return [
    { text: 'You run its board: phases, topics, and the timer. Afterward you can edit the notes.' },
    { link: { label: 'Open the board', url: url + paths.board(event.slug) } },
    {
      text: 'Wondering who’ll be there?',
      links: [{ label: 'See who’s going', url: url + paths.organizeEvent(event.id) }],
    },
  ]
}

/** The emails to moderators about their role. */
export const roleMails: Pick<MailTemplates, 'moderator-chosen' | 'moderator-released'> = {
  'moderator-chosen': async ({ eventId, published }, to) => {
    const event = await findModeratedEvent(eventId, to)
    if (!event || event.status === 'cancelled') return null
    const site = await getSite(visitor)
    return renderMail(
      subjectOf(published ? 'Published' : 'You’re moderating', event),
      site,
      [
        { text: published ? 'This event is published now.' : 'An organizer made you a moderator of this event.' },
        await eventCard(event, site, joinLink(event)),
        ...nextSteps(event),
        { small: 'Can’t do it? Reply to this email, so we can ask someone else.', asksForReply: true },
      ],
      becauseModerator,
    )
  },
  'moderator-released': async ({ eventId }, to) => {
    const event = await findEvent(eventId)
    if (!event || (await findModeratedEvent(eventId, to))) return null
    const site = await getSite(visitor)
    return renderMail(
      subjectOf('You’re no longer moderating', event),
      site,
      [
        { text: 'You’re no longer a moderator of this event. If you have a seat, you keep it.' },
        await eventCard(event, site, false),
        { link: { label: 'See upcoming events', url: env().siteUrl + paths.events() } },
      ],
      'You got this email because you were a moderator of this event.',
    )
  },
}
