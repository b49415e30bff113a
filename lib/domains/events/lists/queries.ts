import { isPublicEvent } from '#domains/events/rules-status'
import { splitTitleAtNumber, titleWithNextFreeNumber } from '#domains/events/rules-title-numbers'
import {
  type EventCursor,
  type EventPageView,
  type EventsPage,
  type EventView,
  eventsPerPage,
} from '#domains/events/view'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { pageOf } from '#lib/paging'
import * as rows from './store.ts'

/** The event with the latest start, including drafts, to prefill the form for the next one. Null if there is none. */
export async function getLatestEvent(actor: Actor): Promise<EventView | null> {
  const [latest = null] = await rows.listEvents({ ahead: null, drafts: isOrganizer(actor), limit: 1 })
  return latest
}

/** The title for a copy of an event, with the next free number in its series. */
export async function getTitleForEventCopy(actor: Actor, title: string): Promise<string> {
  const series = isOrganizer(actor) ? splitTitleAtNumber(title) : null
  return series ? titleWithNextFreeNumber(title, await rows.listTitlesStartingWith(series.before)) : title
}

/**
 * A page of upcoming events (soonest first) or past ones (latest first). Organizers also see drafts. Returns the last
 * page if the page number `wanted` is too high. `among` limits the list to these ids.
 */
export async function getEventsPage(
  actor: Actor,
  side: 'upcoming' | 'past',
  wanted: number,
  among?: ReadonlySet<string>,
): Promise<EventsPage> {
  const which = { ahead: side === 'upcoming', drafts: isOrganizer(actor), among }
  const total = await rows.countEvents(which)
  const { page, pages, offset } = pageOf(total, wanted, eventsPerPage)
  return { events: await rows.listEvents({ ...which, limit: eventsPerPage, offset }), page, pages, total }
}

/** The events with these ids, latest first. Empty for everyone but organizers. */
export async function getEventsById(actor: Actor, ids: readonly string[]): Promise<EventView[]> {
  return isOrganizer(actor) && ids.length > 0 ? rows.listEventsById(ids) : []
}

/** An event as visitors get it. Null for a draft. */
export async function getPublicEventById(id: string): Promise<EventPageView | null> {
  const event = await rows.readEventById(id)
  return event && isPublicEvent(event) ? event : null
}

/** The next published events, soonest first, including any that is in progress. */
export async function getUpcomingEvents(limit: number): Promise<EventView[]> {
  return rows.listEventsAfter(
    { id: '00000000-0000-0000-0000-000000000000', startsAt: new Date(0).toISOString() },
    limit,
  )
}

/** Upcoming events after this one, soonest first, for the home page. */
export async function getUpcomingEventsAfter(after: EventView, limit: number): Promise<EventView[]> {
  return rows.listEventsAfter(after, limit)
}

/**
 * The API's list of events, as the JSON text of `{ events, next }`. PostgreSQL builds the JSON, which
 * keeps long lists fast. Organizers also get drafts. `next` is the cursor of the next page, if there is one.
 * `upcoming` chooses a side of `getEventsPage`, with its order. Without it, all events are listed, latest first.
 */
export async function getEventsJson(
  actor: Actor,
  { upcoming, ...page }: { upcoming?: boolean | undefined; limit: number; cursor: EventCursor | null },
): Promise<string> {
  return rows.readEventsJson({ ...page, ahead: upcoming ?? null, drafts: isOrganizer(actor) })
}
