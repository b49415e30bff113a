import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { eventCard, eventMailSubjectOf, isOver } from '#lib/events/mail-parts'
import { findPersonalMeetingPath } from '#lib/events/meeting-links'
import { findEvent } from '#lib/events/store'
import type { MailPayloads, MailTemplates } from '#lib/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, organizerFooter, renderMail } from '#lib/mail/render-html-and-text'
import { readPayloadsOfDroppedMails } from '#lib/mail/store-unsent'
import { paths } from '#lib/paths'
import { getSite } from '#lib/site/queries'
import { t } from '#lib/translation/t'
import { eventRoles, unfilledRoleCountsOf } from './rules.ts'
import * as store from './store.ts'
import { openRolesPhrase, roleNames, rolesPhrase, roleWords } from './view.ts'

type Change = MailPayloads['event-roles-changed']

/** A summary of an event's current roles, for the organizers' email. Null once it is over or canceled. */
async function readEventRolesSummary(eventId: string) {
  const event = await findEvent(eventId)
  if (event?.status !== 'published' || isOver(event)) return null
  const { holders, taken } = await store.readRoleHoldersAndCounts(db(), eventId)
  const needed = openRolesPhrase(unfilledRoleCountsOf(event, taken, new Date()))
  const lines = eventRoles.flatMap((role) => {
    const held = holders.filter((holder) => holder.role === role)
    const names = held.map(
      ({ name, email, waits }) => `${isolateBidi(name || email)}${waits ? ' (not accepted yet)' : ''}`,
    )
    return names.length > 0 ? [`${roleNames()[role][names.length === 1 ? 'one' : 'many']}: ${names.join(', ')}`] : []
  })
  const who = [...lines, ...(needed ? [`Still needed: ${needed}`] : [])].join('\n')
  const hostWaits = holders.some(({ role, waits }) => role === 'host' && waits)
  return { event, who, hostWaits, url: env().siteUrl + paths.organizeModerators(eventId) }
}

function roleChangeMailTexts(
  { roles, change }: Change,
  hostWaits: boolean,
): { news: string; text: string; button: string } {
  const names = roles.map((role) => roleNames()[role].one.toLowerCase()).join(' and ')
  const button = t('See who does what')
  if (change === 'returned')
    return { news: `Your ${names} can’t make it`, text: `Someone gave back a role: ${names}.`, button }
  if (roles.includes('moderator'))
    return {
      news: t('Someone wants to moderate'),
      text: t('A member wants to moderate this event. Accept them, and they can run its board.'),
      button: t('Review and accept'),
    }
  const text = `A member claimed a role: ${names}.`
  if (roles.includes('host') && hostWaits)
    return {
      news: `You have a ${names}`,
      text: `${text} Accept them, and they can check guests in.`,
      button: t('Review and accept'),
    }
  return { news: `You have a ${names}`, text, button }
}

const assignedRoleFooterReason = () => t('You got this email because an organizer gave you a role at this event.')

export const eventRoleMails: Pick<MailTemplates, 'event-role-assigned' | 'event-role-removed' | 'event-roles-changed'> =
  {
    'event-role-assigned': async ({ eventId, role }, to) => {
      const found = await store.findRoleAssignmentByEmail(eventId, role, to)
      if (found?.event.status !== 'published' || isOver(found.event)) return null
      const { event, personId, hasSeat } = found
      const joinPath = await findPersonalMeetingPath(event.id, personId)
      const site = await getSite(visitor)
      const seat: MailBlock[] = hasSeat
        ? []
        : [{ text: t('You don’t have a seat yet. Save one, so you get the details.') }]
      return renderMail(
        eventMailSubjectOf(`You’re ${rolesPhrase([role])}`, event),
        site,
        [
          role === 'host'
            ? {
                text: t('You’re hosting this event, so you can check guests in.'),
                links: [{ label: t('Open check-in'), url: env().siteUrl + paths.organizeDoor(event.id) }],
              }
            : { text: `An organizer asked you to ${roleWords()[role].act} at this event.` },
          await eventCard(event, site, joinPath !== null && env().siteUrl + joinPath),
          ...seat,
          {
            link: {
              label: hasSeat ? t('Open the event') : t('Save a seat'),
              url: env().siteUrl + paths.event(event.slug),
            },
          },
          { small: t('Can’t do it? Give it back on the event’s page, so we can ask someone else.') },
        ],
        assignedRoleFooterReason(),
      )
    },
    'event-role-removed': async ({ eventId, role }, to) => {
      const event = await findEvent(eventId)
      if (event?.status !== 'published' || isOver(event)) return null
      if (await store.findRoleAssignmentByEmail(eventId, role, to)) return null
      const site = await getSite(visitor)
      const { act } = roleWords()[role]
      return renderMail(
        eventMailSubjectOf(`You don’t need to ${act}`, event),
        site,
        [
          {
            text: `An organizer made other plans, so you don’t need to ${act} at this event. Thanks for offering to help!`,
          },
          { text: t('If you have a seat, you keep it.') },
          await eventCard(event, site, false),
          { link: { label: t('Open the event'), url: env().siteUrl + paths.event(event.slug) } },
        ],
        t('You got this email because you had a role at this event.'),
      )
    },
    'event-roles-changed': async (change, to) => {
      // These emails are rate-limited per organizer, so add the role changes whose own emails were not sent.
      const changes = [change, ...(await readPayloadsOfDroppedMails(db(), { kind: 'event-roles-changed', to }))]
      const found = await Promise.all([...new Set(changes.map(({ eventId }) => eventId))].map(readEventRolesSummary))
      const [first, ...more] = found.filter((news) => news !== null)
      if (!first) return null
      const site = await getSite(visitor)
      if (more.length > 0)
        return renderMail(
          `Roles changed at ${1 + more.length} events`,
          site,
          [
            { text: t('Members claimed roles or gave them back. Here’s who does what now.') },
            ...[first, ...more].map(({ event, who, url }) => ({
              text: `${isolateBidi(event.title)}\n${who}\n`,
              links: [{ label: t('See who does what'), url }],
            })),
          ],
          organizerFooter(),
        )
      const { event, who, url } = first
      const { news, text, button } =
        changes.length === 1
          ? roleChangeMailTexts(change, first.hostWaits)
          : {
              news: t('Roles changed'),
              text: t('Members claimed roles or gave them back.'),
              button: t('See who does what'),
            }
      return renderMail(
        eventMailSubjectOf(news, event),
        site,
        [
          { text },
          await eventCard(event, site, false),
          ...(who ? [{ text: who }] : []),
          { link: { label: button, url } },
        ],
        organizerFooter(),
      )
    },
  }
