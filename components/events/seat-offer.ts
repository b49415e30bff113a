import { offersWaitlist } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView, EventView } from '#domains/events/view'
import { formatMonthAndDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

/** Moderators need no seat. */
export const takesViewersRsvp = ({ moderates, rsvpsClosed }: EventPageView): boolean => !moderates && !rsvpsClosed

/** Like `seatOfferLabel`, for a page that is also about another date. */
export function datedSeatOfferLabel(event: EventView): string {
  const day = formatMonthAndDay(new Date(event.startsAt), event.timeZone)
  if (offersWaitlist(event)) return t('Join the waitlist for {day}', { day })

  return event.approves ? t('Ask for a seat for {day}', { day }) : t('Save a seat for {day}', { day })
}
