import { formatDay } from '#lib/date-format'
import type { AnnouncementState } from '#lib/events/invitations/queries'
import { t } from '#lib/translation/t'

export function announcementStatusText(announcement: AnnouncementState, timeZone: string): string {
  if (announcement.state === 'closed') return announcement.reason
  if (announcement.state === 'sent') {
    if (!announcement.finished) return t('We’re emailing subscribers about this event now.')
    if (announcement.mailed === 0) return t('This site hasn’t emailed anyone about this event.')
    return t('This event was emailed to {count, plural, one {# subscriber} other {# subscribers}}.', {
      count: announcement.mailed,
    })
  }
  if (announcement.held) return t('The invitation is on hold. It won’t go out by itself.')
  if (announcement.recipients === 0) return t('There’s no one to email yet.')
  if (!announcement.sendsAt) return t('Not announced yet.')
  return announcement.sendsAt > new Date()
    ? t('We’ll invite subscribers on {day}.', { day: formatDay(announcement.sendsAt, timeZone) })
    : t('We’ll invite subscribers in a few minutes.')
}

export const sendTopicsLabel = (count: number): string =>
  t('Send the topics to {count, plural, one {the one who hasn’t} other {the # who haven’t}} answered', { count })

export const acceptTopicsLabel = (count: number): string =>
  t('Add {count, plural, one {# new topic} other {# new topics}} to the emails', { count })
