import { withSeatWarning } from '#lib/auth/seat-warning'
import type { CalendarEvent } from './ics.ts'

const compactTimestamp = (at: Date) => at.toISOString().replace(/[-:]|\.\d{3}/g, '')

export function googleCalendarUrl(
  event: Pick<CalendarEvent, 'title' | 'location' | 'description' | 'startsAt' | 'endsAt'>,
): string {
  const { title, location, description, startsAt, endsAt } = event
  const query = new URLSearchParams({
    action: 'TEMPLATE',
    text: title,
    dates: `${compactTimestamp(startsAt)}/${compactTimestamp(endsAt)}`,
    ...(location && { location }),
    details: withSeatWarning(description, location),
  })
  return `https://calendar.google.com/calendar/render?${query}`
}
