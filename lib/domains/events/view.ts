import type { Root } from 'hast'
import type { z } from 'zod'
import { perLanguage } from '#lib/language'
import { excerptOf } from '#lib/markdown/excerpt'
import { withoutPictures } from '#lib/markdown/without-pictures'
import type { PagePosition } from '#lib/paging'
import { t } from '#lib/translation/t'
import type { RsvpState } from './rules-guest-state.ts'
import { placeWithoutMapLink } from './rules-map-link.ts'
import type { Answer, Question } from './rules-rsvp-questions.ts'
import type { EventStatus } from './rules-status.ts'
import type { EventMode, SeatMode } from './schema.ts'
import type { eventView, publicEvent, reading } from './schema-event-view.ts'

/** An event as pages show it. Times are ISO strings in UTC. Plus-ones count in all numbers. */
export type EventView = z.output<typeof eventView>

/** An event as the public API and webhooks give it. */
export type PublicEvent = z.output<typeof publicEvent>

/** What to read before an event. */
export type Reading = z.output<typeof reading>

/** The seat counts of an event that has separate seats in person and online. */
export type Pools = NonNullable<EventView['pools']>
export type PoolView = Pools[SeatMode]

export const eventsPerPage = 20

export type EventsPage = PagePosition & { events: EventView[]; total: number }

/** The position of an event in the API’s list, after which the next page starts. */
export type EventCursor = { startsAt: string; id: string }

export function formatEventListCursor({ startsAt, id }: { startsAt: Date; id: string }): string {
  return `${startsAt.toISOString()}_${id}`
}

type MyRsvp = {
  state: RsvpState
  /** The position on the waitlist, from 1; null if the viewer isn't on it. */
  place: number | null
  /** Whether the viewer attends in person or online; null unless the event has separate seats. */
  mode: SeatMode | null
  /** The mode that the viewer is waiting to switch to, while they keep their current seat. */
  wanted: SeatMode | null
  /** How many people the viewer brings along. */
  plusOnes: number
  answers: Answer[]
  /** The deadline for accepting an offered seat; null if there is no offer. */
  offeredUntil: string | null
}

export type EventPageView = EventView & {
  summary: string
  summaryTree: Root
  reading: Reading | null
  /** Why the event was canceled; null unless it is canceled. */
  cancelReason: string | null
  mine: MyRsvp | null
  questions: Question[]
  rsvpsClosed: boolean
  moderates: boolean
  /** Whether pages may promise the notes. prisma/sql/notes-coming.sql decides. */
  notesAreComing: boolean
  /** The event's series, and whether the viewer is one of its regulars. Null for a single event. */
  series: { id: string; regular: boolean } | null
}

export function isPast(event: { overAt: string | Date }, now: Date): boolean {
  return new Date(event.overAt) <= now
}

/** Whether the notes are the event's only page: it is over, wasn't canceled, and has published notes. */
export function notesReplaceEventPage(event: Pick<EventView, 'status' | 'overAt' | 'hasNotes'>, now: Date): boolean {
  return event.status === 'published' && event.hasNotes && isPast(event, now)
}

/** An event's mode as lowercase text, for a list of facts. */
export function modeLabel(mode: EventMode): string {
  return mode === 'in-person' ? t('in person') : mode === 'online' ? t('online') : t('in person and online')
}

export const modeNames = perLanguage(
  (): Readonly<Record<SeatMode, string>> => ({ 'in-person': t('In person'), online: t('Online') }),
)

/** Tells a first-timer what happens at an event that has no summary. Empty if it has one, is over or was canceled. */
export function builtInSummaryOf(
  event: { summary: string; status: EventStatus; overAt: string | Date },
  now: Date,
): string {
  if (event.summary || event.status === 'cancelled' || isPast(event, now)) return ''

  return t(
    'This is a Lean Coffee: we bring topics, vote, and talk about the favorites for a few minutes each. You’re welcome to just listen.',
  )
}

/** The start of an event's summary as plain text, for search engines and link previews. May be empty. */
export function eventDescriptionExcerptOf(event: EventPageView, length: number, now: Date): string {
  return excerptOf(event.summaryTree, length) || builtInSummaryOf(event, now)
}

/** A draft as its guests will see it. */
export function previewDraftAsPublished(event: EventPageView): EventPageView {
  return { ...event, status: 'published', mine: null, moderates: false }
}

/** An event's place as short text, such as "Café Central, or online". It says nothing about the link to join. */
export function formatShortPlace({ mode, place: typed }: { mode: EventMode; place: string | null }): string {
  const place = placeWithoutMapLink(typed)
  if (mode === 'in-person') return place ?? t('In person')
  return mode === 'online' || !place ? t('Online') : t('{place}, or online', { place })
}

/** Where a past event took place. */
export function formatPastPlace({ mode, place }: { mode: EventMode; place: string | null }): string {
  return mode === 'online' ? t('Online') : (placeWithoutMapLink(place) ?? t('In person'))
}

/** Says that the link to an upcoming event's call comes by email; empty if none comes. Pass `going` for a guest with a seat. */
export function callLinkHint({ mode, status }: { mode: EventMode; status: EventStatus }, going: boolean): string {
  if (mode === 'in-person' || status === 'cancelled') return ''
  return going ? t('The link comes by email.') : t('We’ll email you the link.')
}

/** Where an event takes place, as text. It never has the link to the call. */
export function placeLabel(
  event: { mode: EventMode; place: string | null; status: EventStatus },
  past: boolean,
): string {
  return past
    ? formatPastPlace(event)
    : [formatShortPlace(event), callLinkHint(event, false)].filter(Boolean).join('. ')
}

export function toPublicEvent(event: EventPageView): PublicEvent {
  const {
    summaryTree: _tree,
    cancelReason: _reason,
    mine: _mine,
    questions: _questions,
    rsvpsClosed: _closed,
    moderates: _moderates,
    notesAreComing: _coming,
    series: _series,
    ...view
  } = event
  return view
}

export type NameChoice = {
  /** Whether the event's page may show the guest's name. */
  named: boolean
  /** Whether that is remembered for their other events. Null where it isn't asked, as under the Chatham House Rule. */
  alwaysNamed: boolean | null
}

/** One of a person's RSVPs, in the list of them. */
export type UpcomingRsvp = {
  eventId: string
  slug: string
  title: string
  startsAt: Date
  timeZone: string
  state: RsvpState
  /** Whether the event itself was canceled. */
  off: boolean
}

/** The event with its generated cover, and without the pictures of its description and its speakers. */
export function withoutUploadedPictures(event: EventPageView): EventPageView {
  return {
    ...event,
    cover: null,
    summaryTree: withoutPictures(event.summaryTree),
    with: event.with.map((row) => ({ ...row, picture: undefined })),
  }
}
