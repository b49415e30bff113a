import { type GuestState, isActiveRsvp } from '#lib/events/guests/rules'
import type { EventMode } from '#lib/events/schema'
import { placeInWords, placeLabel } from '#lib/events/view'

/** A place's directions and door code. Organizers edit both; only guests with a seat see the door code. */
export type Venue = { directions: string; doorCode: string | null; revision: number }

/** The details that only guests with a seat, moderators and organizers may see. */
export type EventAccess = { joinUrl: string | null; joinDetails: string | null; doorCode: string | null }

/** A Google Maps URL for a place. Phones open it in their map app, which can give directions. */
export function mapUrl(place: string): string {
  return `https://www.google.com/maps/search/?${new URLSearchParams({ api: '1', query: place })}`
}

/** The short name of an event's place, for cards: "Café Central" for "Café Central, 100 Pine St". */
export function placeName({ mode, place }: { mode: EventMode; place: string | null }): string {
  return placeInWords({ mode, place: place?.split(', ')[0] ?? null })
}

/** Splits a place label into the place's name, the separator after it, and the rest. */
export function splitPlaceLabel(label: string, place: string | null): [name: string, joint: string, rest: string] {
  const name = place?.split(', ')[0] ?? 'Online'
  const [, joint, rest] = (label.startsWith(name) && /^([,.] )(.+)$/s.exec(label.slice(name.length))) || []
  return joint && rest ? [name, joint, rest] : [label, '', '']
}

/**
 * An event's place, in words. It omits "We’ll email you the link" if the link is shown, or the viewer's RSVP has ended.
 */
export function placeLabelForViewer(
  event: { mode: EventMode; place: string | null; status: string },
  past: boolean,
  seat: { state: GuestState | undefined; access: EventAccess | null },
): string {
  const hasLeft = seat.state !== undefined && seat.state !== 'unconfirmed' && !isActiveRsvp(seat.state)
  return !past && (seat.access?.joinUrl || hasLeft)
    ? placeInWords(event)
    : placeLabel(event, past, seat.state === 'going')
}
