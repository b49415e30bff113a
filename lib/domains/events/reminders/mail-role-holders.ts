import { eventCard, eventMailSubjectOf, practiceLine } from '#domains/events/mail-parts/mail'
import { rolesPhrase } from '#domains/events/roles/view'
import { meetingUrlOf } from '#domains/events/rules'
import { isReminderDue } from '#domains/events/rules-reminders'
import { directionsBlocks } from '#domains/events/venue/mail'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { organizerReminderMail } from './mail-organizers.ts'
import { findRoleHolderWithoutSeat } from './store-role-holders.ts'

/** Reminders for people with a role but no seat. Skipped if the event has since been moved or canceled. */
export const roleHolderMails: Pick<MailTemplates, 'role-reminder'> = {
  'role-reminder': async ({ eventId, reminder }, to) => {
    const found = await findRoleHolderWithoutSeat(eventId, to)
    if (!found) return reminder === 'day' ? organizerReminderMail(eventId, to) : null
    if (found.event.status !== 'published' || !isReminderDue(reminder, found.event.startsAt, new Date())) return null
    const { event, roles, invited } = found
    const site = await getSite()
    const url = env().siteUrl
    // Moderators need no seat, so they get the directions and the link to join here.
    const moderates = roles.includes('moderator') && !invited
    const next: MailBlock[] = moderates
      ? [
          ...(await directionsBlocks(event)),
          { link: { label: t('Open the board'), url: url + paths.board(event.slug) } },
        ]
      : invited
        ? [
            { text: t('Sign in with this email address, so you can run its board.') },
            { link: { label: t('Sign in to moderate'), url: url + paths.signIn(paths.board(event.slug)) } },
          ]
        : [
            { text: t('You don’t have a seat yet. Save one, so you get the details.') },
            { link: { label: t('Save a seat'), url: url + paths.event(event.slug) } },
          ]
    return renderMail(
      eventMailSubjectOf(reminder === 'hour' ? t('Starting soon') : t('Coming up'), event),
      site,
      [
        { text: t('You’re {tasks} at this event. Thank you!', { tasks: rolesPhrase(roles) }) },
        await eventCard(event, site, moderates && meetingUrlOf(event)),
        ...next,
        ...(roles.includes('moderator') ? [practiceLine()] : []),
        { small: t('Can’t do it? Reply to this email, so we can ask someone else.'), asksForReply: true },
      ],
      t('You got this email because of your role at this event.'),
    )
  },
}
