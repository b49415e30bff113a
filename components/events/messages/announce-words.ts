import { formatDay } from '#lib/date-format'
import type { AnnouncementState } from '#lib/events/announcements/queries'
import { counted } from '#lib/wording'

/** "1 subscriber", "1,204 new subscribers". */
export function subscriberCountText(count: number, which?: 'new'): string {
  return counted(count, which ? `${which} subscriber` : 'subscriber')
}

/** A sentence about the status of an event's invitation to subscribers. */
export function announcementStatusText(standing: AnnouncementState, timeZone: string): string {
  if (standing.state === 'closed') return standing.reason
  if (standing.state === 'sent')
    return standing.finished
      ? `This event was emailed to ${subscriberCountText(standing.mailed)}.`
      : 'We’re emailing subscribers about this event now.'
  if (standing.recipients === 0) return 'There’s no one to email yet.'
  if (!standing.sendsAt) return 'Not announced yet.'
  return `We’ll invite subscribers ${standing.sendsAt > new Date() ? `on ${formatDay(standing.sendsAt, timeZone)}` : 'in a few minutes'}.`
}
