import { getSendingForecast } from '#domains/mail/daily-limit'
import type { SendingForecast } from '#domains/mail/rules-daily-limit'
import type { Event } from '#lib/db/generated/client'
import { upcomingRsvpCloseOf } from './rules.ts'

/** How long `count` emails about an event will take. The caller must have checked that the reader is an organizer. */
export function getEventMailForecast(
  event: Event | null,
  count: number,
  sendsAt?: Date | null,
): Promise<SendingForecast | null> {
  const rsvpsCloseAt = event && upcomingRsvpCloseOf(event, sendsAt ?? new Date())

  return getSendingForecast({ count, sendsAt, rsvpsCloseAt }, event)
}
