import { type GuestState, isExpected } from '../guests/rules.ts'
import type { EventMode } from '../schema.ts'
import { placeInWords, placeLabel } from '../view.ts'

/** How to get into a place. Organizers edit both; only guests with a seat see the door code. */
export type Venue = { directions: string; doorCode: string | null; revision: number }

/** What only people with a seat get, besides moderators and organizers. */
export type EventAccess = { joinUrl: string | null; joinDetails: string | null; doorCode: string | null }

/** A map of a place, which phones open in their map app, with directions from where the reader is. */
export function mapUrl(place: string): string {
  return `https://www.google.com/maps/search/?${new URLSearchParams({ api: '1', query: place })}`
}

/** The name of an event's place, for cards: "Café Central" of "Café Central, 100 Pine St". */
export function placeName({ mode, place }: { mode: EventMode; place: string | null }): string {
  return placeInWords({ mode, place: place?.split(', ')[0] ?? null })
}

/** Splits the words of `whereLabel` into the place's name, what joins the two, and the rest. */
export function splitWhere(words: string, place: string | null): [name: string, joint: string, rest: string] {
  const name = place?.split(', ')[0] ?? 'Online'
  const [, joint, rest] = (words.startsWith(name) && /^([,.] )(.+)$/s.exec(words.slice(name.length))) || []
  return joint && rest ? [name, joint, rest] : [words, '', '']
}

/** The place of an event, in words. Promises no link if it is shown next to it, or the reader's RSVP has ended. */
export function whereLabel(
  event: { mode: EventMode; place: string | null; status: string },
  past: boolean,
  seat: { state: GuestState | undefined; access: EventAccess | null },
): string {
  const hasLeft = seat.state !== undefined && seat.state !== 'unconfirmed' && !isExpected(seat.state)
  return !past && (seat.access?.joinUrl || hasLeft)
    ? placeInWords(event)
    : placeLabel(event, past, seat.state === 'going')
}
