// An event's status, and the only filters on it (rule 16): as predicates, and for Prisma's `where`. Raw SQL and triggers
// call the same filters in prisma/sql/event-filters.sql.

export const eventStatuses = ['draft', 'published', 'cancelled'] as const
export type EventStatus = (typeof eventStatuses)[number]

export type EventState = { status: EventStatus; overAt: Date }

/** Whether the public may open an event and finds it in lists. A canceled event stays public. */
export function isPublicEvent(event: { status: EventStatus }): boolean {
  return event.status !== 'draft'
}

/** Whether an event takes place or took place: it is neither a draft nor canceled. */
export function isPublishedEvent(event: { status: EventStatus }): boolean {
  return event.status === 'published'
}

/** Whether an event is published and not over. One that is running counts. */
export function isPublishedAndUpcoming(event: EventState, now: Date): boolean {
  return isPublishedEvent(event) && now < event.overAt
}

export const publicEvents = { status: { not: 'draft' } } as const
export const publishedEvents = { status: 'published' } as const
export const canceledEvents = { status: 'cancelled' } as const
export const publishedAndUpcomingEvents = (now: Date) => ({ ...publishedEvents, overAt: { gt: now } })
