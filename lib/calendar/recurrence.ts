import ical from 'ical.js'

/**
 * Yields the dates ("YYYY-MM-DD") of a recurrence rule (RFC 5545) that starts on `first`, in order and possibly without
 * end. They are dates and not instants, so that 6 PM stays 6 PM when clocks change.
 */
export function* recurrenceDays(rule: string, first: string): Generator<string, undefined> {
  const days = ical.Recur.fromString(rule).iterator(ical.Time.fromDateString(first))
  for (let day = days.next(); day && day.year < 3000; day = days.next()) yield day.toString()
}
