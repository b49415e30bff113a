import { formatDay } from '#lib/date-format'
import type { AnnouncementState } from '#lib/events/announcements/queries'
import { t } from '#lib/translation/t'
import { formatCount } from '#lib/wording'

export function subscriberCountText(count: number, which?: 'new'): string {
  return formatCount(count, which ? `${which} subscriber` : 'subscriber')
}

export function announcementStatusText(announcement: AnnouncementState, timeZone: string): string {
  if (announcement.state === 'closed') return announcement.reason
  if (announcement.state === 'sent') {
    if (!announcement.finished) return t('We’re emailing subscribers about this event now.')
    if (announcement.mailed === 0) return t('This site hasn’t emailed anyone about this event.')
    return `This event was emailed to ${subscriberCountText(announcement.mailed)}.`
  }
  if (announcement.held) return t('The invitation is on hold. It won’t go out by itself.')
  if (announcement.recipients === 0) return t('There’s no one to email yet.')
  if (!announcement.sendsAt) return t('Not announced yet.')
  return `We’ll invite subscribers ${announcement.sendsAt > new Date() ? `on ${formatDay(announcement.sendsAt, timeZone)}` : 'in a few minutes'}.`
}
