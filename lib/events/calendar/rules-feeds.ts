/** Which events a feed contains. */
export type FeedSpan = {
  /** Past events are included if they ended after this time. */
  endedAfter: Date
  /** Canceled events are included if they were last changed after this time. */
  cancelledAfter: Date
  limit: number
}

const dayMs = 86_400_000

/**
 * The range of a calendar feed. Events stay for a year after they end, because calendars delete what leaves the feed.
 * Canceled ones stay for 30 days, so that every calendar sees the cancellation.
 */
export function calendarSpan(now: Date): FeedSpan {
  const before = (days: number) => new Date(now.getTime() - days * dayMs)
  return { endedAfter: before(365), cancelledAfter: before(30), limit: 1_000 }
}
