import { z } from 'zod'
import { altText } from '#domains/events/pictures/schema'
import { largestSeed } from '#domains/events/pictures/view'
import { directionsText, doorCodeText } from '#domains/events/venue/api'
import { id, optional, optionalBoolean, revisionNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

const badSeed = () => t('Shuffle the cover again.')
const directions = optional(directionsText)
const doorCode = optional(doorCodeText)
const texts = { coverAlt: optional(altText), photoAlt: optional(altText), directions, doorCode }

export const coverAndVenueBody = z.object({
  ...texts,
  /** Pictures that were uploaded with the form. */
  coverId: optional(id),
  photoId: optional(id),
  /** The seed of the generated cover, if it was shuffled. */
  coverSeed: optional(
    z.coerce
      .number({ error: badSeed })
      .int({ error: badSeed })
      .min(1, { error: badSeed })
      .max(largestSeed, { error: badSeed }),
  ),
  coverRemoved: optionalBoolean,
  photoRemoved: optionalBoolean,
  /**
   * The values that the form was opened with. Only fields that the organizer changed are saved. Otherwise, choosing a
   * new place would save the old place's prefilled door code for it.
   */
  coverAltWas: texts.coverAlt,
  photoAltWas: texts.photoAlt,
  directionsWas: directions,
  doorCodeWas: doorCode,
  /** The cover and place that the form was opened with. Saving is refused if someone has changed them since. */
  coverSeen: z.string().default(''),
  placeSeen: z.string().default(''),
  placeRevision: revisionNumber.default(0),
})
export type CoverAndVenue = z.output<typeof coverAndVenueBody>
