import type { AnnouncementState } from '#domains/events/invitations/queries'
import { formatDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

export function announcementStatusText(announcement: AnnouncementState, timeZone: string): string {
  if (announcement.state === 'closed') return announcement.reason
  if (announcement.state === 'sent') return sentStatusText(announcement)
  if (announcement.held) return t('The invitation is on hold. It won’t go out by itself.')
  if (announcement.recipients === 0) return t('There’s no one to email yet.')
  if (!announcement.sendsAt) return t('Not announced yet.')
  return announcement.sendsAt > new Date()
    ? t('We’ll invite subscribers on {day}.', { day: formatDay(announcement.sendsAt, timeZone) })
    : t('We’ll invite subscribers in a few minutes.')
}

function sentStatusText({ finished, mailed, waiting, failed }: AnnouncementState & { state: 'sent' }): string {
  if (!finished) return t('We’re emailing subscribers now.')
  if (mailed === 0) return t('This site hasn’t emailed anyone about this event.')

  const sent = mailed - waiting - failed
  return [
    sent > 0 && t('Emailed to {count, plural, one {# subscriber} other {# subscribers}}.', { count: sent }),
    waiting > 0 &&
      t('{count, plural, one {# invitation is} other {# invitations are}} still waiting to be sent.', {
        count: waiting,
      }),
    failed > 0 && t('{count, plural, one {# invitation} other {# invitations}} couldn’t be sent.', { count: failed }),
  ]
    .filter(Boolean)
    .join(' ')
}

export const inviteMoreLabel = (count: number): string =>
  t('Invite {count, plural, one {# more subscriber} other {# more subscribers}}', { count })

export const sendTopicsLabel = (count: number): string =>
  t('Send the topics to {count, plural, one {the one who hasn’t} other {the # who haven’t}} answered', { count })

export const acceptTopicsLabel = (count: number): string =>
  t('Add {count, plural, one {# new topic} other {# new topics}} to the emails', { count })
