import { z } from 'zod'
import { altText, pictureFile } from '#domains/events/pictures/schema'
import { type GuestState, isActiveRsvp } from '#domains/events/rules-guest-state'
import { splitPlaceAndMapLink } from '#domains/events/rules-map-link'
import { eventParams } from '#domains/events/schema'
import { callLinkHint, type EventPageView } from '#domains/events/view'
import { operation } from '#lib/http/handler/api-operation'
import { checkbox, clearable, id, label, optional, optionalBoolean, prose, revisionNumber } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'
import { isPlaceUndecided } from './rules.ts'

/** A place's directions and door code. Organizers edit both; only guests with a seat see the door code. */
export type Venue = { directions: string; doorCode: string | null; revision: number }

/** The details that only guests with a seat, moderators and organizers may see. */
export type EventAccess = { joinUrl: string | null; joinDetails: string | null; doorCode: string | null }

/** The map's link in a place, or else a search on Google Maps, which phones open in their map app. Null for “TBA”. */
export function mapUrl(place: string): string | null {
  const { link } = splitPlaceAndMapLink(place)
  if (link) return link

  // A map can't find any other link, such as that of the café's website.
  const query = place.replace(/[\s,;(]{0,9}https?:\/\/\S+/gi, '').trim()
  if (isPlaceUndecided(query)) return null

  return `https://www.google.com/maps/search/?${new URLSearchParams({ api: '1', query })}`
}

/** Says that the link comes by email, unless the page already shows it, or the viewer's RSVP has ended. */
export function callLinkHintForViewer(
  event: Pick<EventPageView, 'mode' | 'status' | 'pools' | 'mine'>,
  seat: { state: GuestState | undefined; access: EventAccess | null },
): string {
  // With separate seats, only one that is known to be online brings the link.
  if (event.pools && seat.state && event.mine?.mode !== 'online') return ''

  const hasLeft = seat.state !== undefined && seat.state !== 'unconfirmed' && !isActiveRsvp(seat.state)
  return seat.access?.joinUrl || hasLeft ? '' : callLinkHint(event, seat.state === 'going')
}

export const directionsText = prose(tField('The directions'), 1000)
export const doorCodeText = label(tField('The door code'), 60)

/** An edit of the directions, door code and photo of an event's place. `id` is the event's id. */
export const venueBody = z.object({
  id,
  place: z
    .string()
    .nullish()
    .describe('The place as you last read it. With `revision`, it lets the site refuse a stale save.'),
  revision: revisionNumber.optional(),
  directions: clearable(directionsText),
  doorCode: clearable(doorCodeText),
  alt: optional(altText).describe('The photo’s alt text. Required if there is a photo.'),
  removePhoto: checkbox.optional(),
})
export type VenueInput = z.output<typeof venueBody>

/** The API's body for a place's details. It includes the photo, in base64. */
const placeBody = venueBody.omit({ id: true }).extend({ picture: pictureFile, removePhoto: optionalBoolean })
export type PlaceInput = z.output<typeof placeBody>

const count = z.int().min(0)

export const readPlace = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/place',
  tag: 'organizing',
  summary: 'Returns the place of an event with directions, door code and photo.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      place: z.string().nullable(),
      revision: count,
      directions: z.string(),
      doorCode: z.string().nullable(),
      photo: z.strictObject({ url: z.string(), alt: z.string(), width: count, height: count }).nullable(),
    }),
  },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'] },
})

export const changePlace = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/place',
  tag: 'organizing',
  summary:
    'Changes the directions and the door code of an event’s place, for all events there. One that you leave out stays, and null or an empty string clears it. The photo stays, unless you send a new `picture` (a PNG, JPEG or WebP file in base64) with its `alt`, or `removePhoto`. An edit of the event changes the place itself. Send the `place` and `revision` that you read, and a stale save is refused.',
  byToken: true,
  params: eventParams,
  body: placeBody,
  examples: [{ directions: 'The blue door.', doorCode: '4711#' }],
  answers: { 200: z.null() },
  refusals: {
    403: ['organizers-only'],
    404: ['no-such-event'],
    409: ['no-place', 'edited-meanwhile'],
    413: ['picture-too-large'],
    422: ['not-a-picture'],
    429: ['too-many'],
  },
})
