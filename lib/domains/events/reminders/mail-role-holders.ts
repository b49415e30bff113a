import { eventCard, eventMailSubjectOf, practiceLine, readEventButton } from '#domains/events/mail-parts/mail'
import type { EventRole } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import { meetingUrlOf } from '#domains/events/rules'
import { isReminderDue } from '#domains/events/rules-reminders'
import { directionsBlocks } from '#domains/events/venue/mail'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { organizerReminderMail } from './mail-organizers.ts'
import { findRoleHolderWithoutSeat, hasWaitingRsvp, isUnacceptedHost } from './store-role-holders.ts'

/** Reminders for people with a role but no seat. Skipped if the event has since been moved or canceled. */
export const roleHolderMails: Pick<MailTemplates, 'role-reminder'> = {
  'role-reminder': async ({ eventId, reminder }, to) => {
    const found = await findRoleHolderWithoutSeat(eventId, to)
    if (!found) return reminder === 'day' ? organizerReminderMail(eventId, to) : null
    if (found.event.status !== 'published' || !isReminderDue(reminder, found.event.startsAt, new Date())) return null
    const { event, roles, invited } = found
    const site = await getSite()
    // Moderators need no seat, so they get the directions and the link to join here.
    const moderates = roles.includes('moderator') && !invited
    const next = moderates ? await moderatorBlocks(event) : await nextStepBlocks(event, to, invited)
    return renderMail(
      eventMailSubjectOf(reminder === 'hour' ? t('Starting soon') : t('Coming up'), event),
      site,
      [
        await readRolesLine(event.id, to, roles),
        await eventCard(event, site, moderates && meetingUrlOf(event)),
        ...next,
        ...(roles.includes('moderator') ? [practiceLine()] : []),
        { small: t('Can’t do it? Reply to this email, so we can ask someone else.'), asksForReply: true },
      ],
      t('You got this email because of your role at this event.'),
    )
  },
}

export async function readRolesLine(eventId: string, email: string, roles: EventRole[]): Promise<MailBlock> {
  const text = t('You’re {tasks} at this event. Thank you!', { tasks: rolesPhrase(roles) })
  if (!(await isUnacceptedHost(eventId, email))) return { text }

  return { text: `${text} ${t('You can check guests in once an organizer accepts you.')}` }
}

async function moderatorBlocks(event: Event): Promise<MailBlock[]> {
  const link = { label: t('Open the board'), url: env().siteUrl + paths.board(event.slug) }
  return [...(await directionsBlocks(event)), { link }]
}

/** For someone who can't do their role yet, because they lack an account or a seat. */
async function nextStepBlocks(event: Event, email: string, isInvitedModerator: boolean): Promise<MailBlock[]> {
  if (isInvitedModerator)
    return [
      { text: t('Sign in with this email address, so you can run its board.') },
      { link: { label: t('Sign in to moderate'), url: env().siteUrl + paths.signIn(paths.board(event.slug)) } },
    ]

  const text = (await hasWaitingRsvp(event.id, email))
    ? t('You have an RSVP, but no seat yet.')
    : t('You don’t have a seat yet. Save one, so you get the details.')
  return [{ text }, await readEventButton(event, email, t('Save a seat'))]
}
