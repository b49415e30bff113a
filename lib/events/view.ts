import type { Root } from 'hast'
import type { z } from 'zod'
import { excerptOf } from '../markdown/excerpt.ts'
import type { RsvpState } from './guests/rules.ts'
import type { Answer, Question } from './rules-questions.ts'
import type { EventMode, SeatMode } from './schema.ts'
import type { eventView } from './schema-view.ts'

/** An event as the API and pages show it. Times are ISO strings in UTC. Plus-ones count in all numbers. */
export type EventView = z.output<typeof eventView>

/** The seat counts of an event that has separate seats in person and online. */
export type Pools = NonNullable<EventView['pools']>
export type PoolView = Pools[SeatMode]

export const eventsPerPage = 20

export type EventsPage = { events: EventView[]; page: number; pages: number; total: number }

/** The position of an event in the API’s list, after which the next page starts. */
export type EventCursor = { startsAt: string; id: string }

/** A cursor as text, for the `next` field of the API. */
export function writeCursor({ startsAt, id }: { startsAt: Date; id: string }): string {
  return `${startsAt.toISOString()}_${id}`
}

/** The viewer's own RSVP. */
export type MyRsvp = {
  state: RsvpState
  /** The place on the waitlist, from 1; null if they wait for nothing. */
  place: number | null
  /** What the RSVP is for, if the event separates guests in person and online; otherwise null. */
  mode: SeatMode | null
  /** The other of these two, if they have a seat and are on the waitlist to switch. */
  wanted: SeatMode | null
  /** How many people they bring along. */
  plusOnes: number
  answers: Answer[]
  /** Until when they can accept the seats that they wait for; null if these are not offered to them. */
  offeredUntil: string | null
}

/** An event on its own page, with the viewer’s RSVP. */
export type EventPageView = EventView & {
  summary: string
  summaryTree: Root
  /** Null unless the event is canceled. */
  cancelReason: string | null
  mine: MyRsvp | null
  /** The questions for guests. */
  questions: Question[]
  /** Whether the deadline for RSVPs has passed. */
  rsvpsClosed: boolean
  moderates: boolean
  /** The series of the event, and whether the viewer is counted in for all its events. Null if it belongs to none. */
  series: { id: string; regular: boolean } | null
}

/** Whether the event is over. */
export function isPast(event: { overAt: string }, now: Date): boolean {
  return new Date(event.overAt) <= now
}

/** What the page of a past event says if it has no notes. After a month, it no longer promises any. */
export function missingNotes(event: { overAt: string }, now: Date): string {
  const days = (now.getTime() - Date.parse(event.overAt)) / 86_400_000
  return days > 30 ? 'There are no notes from this event.' : 'Notes aren’t up yet.'
}

/** The format of an event, within a sentence. */
export function modeLabel(mode: EventMode): string {
  return mode === 'in-person' ? 'in person' : mode === 'online' ? 'online' : 'in person and online'
}

/** How a guest of an event with separate seats joins. */
export const modeNames: Readonly<Record<SeatMode, string>> = { 'in-person': 'In person', online: 'Online' }

/** The beginning of its description as plain text, for search engines and link previews. */
export function describeEvent(event: EventPageView, length: number): string {
  return excerptOf(event.summaryTree, length) || `${event.title}, ${modeLabel(event.mode)}`
}

/** The event as the viewer attends it: if they have a seat in person or online, it is only that. */
export function asAttended(event: EventPageView): EventPageView {
  const mode = event.mine?.state === 'going' ? event.mine.mode : null
  return mode === null ? event : { ...event, mode, place: mode === 'online' ? null : event.place }
}

/** A draft as its guests will see it. */
export function asPublished(event: EventPageView): EventPageView {
  return { ...event, status: 'published', mine: null, moderates: false }
}

/** "Café Central, or online": where an event is, without how the link to join reaches guests. */
export function placeInWords({ mode, place }: { mode: EventMode; place: string | null }): string {
  if (mode === 'in-person') return place ?? 'In person'
  return mode === 'online' || !place ? 'Online' : `${place}, or online`
}

/**
 * The place of an event, in words. Never contains the link to join, which guests get by email. `going`: for a reader
 * who may already have the link.
 */
export function placeLabel(
  event: { mode: EventMode; place: string | null; status: string },
  past: boolean,
  going = false,
): string {
  const place = event.place ?? (event.mode === 'in-person' ? 'In person' : '')
  if (past) return event.mode === 'online' ? 'Online' : event.place ? place : 'In person (place not recorded)'
  if (event.mode === 'in-person') return place
  if (event.status === 'cancelled') return event.mode === 'online' ? 'Online' : `${place}, or online`
  const link = going ? 'The link comes by email.' : 'We’ll email you the link.'
  return `${event.mode === 'online' ? 'Online' : `${place}, or online`}. ${link}`
}

/** Removes the fields that the API does not show. */
export function toEventView(event: EventPageView): EventView {
  const {
    summary: _summary,
    summaryTree: _tree,
    cancelReason: _reason,
    mine: _mine,
    questions: _questions,
    rsvpsClosed: _closed,
    moderates: _moderates,
    series: _series,
    ...view
  } = event
  return view
}
