import { z } from 'zod'
import { altText, pictureFile } from '#lib/events/pictures/schema'
import { checkbox, id, label, optional, optionalBoolean, prose, revisionNumber } from '#lib/text'

/** The form for the directions, door code and photo of an event's place. `id` is the event's id. */
export const venueBody = z.object({
  id,
  place: z
    .string()
    .nullish()
    .describe('The place as you last read it. With `revision`, it lets the site refuse a stale save.'),
  revision: revisionNumber.optional(),
  directions: optional(prose('The directions', 1000)),
  doorCode: optional(label('The door code', 60)),
  alt: optional(altText).describe('The photo’s alt text. Required if there is a photo.'),
  removePhoto: checkbox.optional(),
})
export type VenueInput = z.output<typeof venueBody>

/** The API's body for a place's details. It includes the photo, in base64. */
export const placeBody = venueBody.omit({ id: true }).extend({ picture: pictureFile, removePhoto: optionalBoolean })
export type PlaceInput = z.output<typeof placeBody>
