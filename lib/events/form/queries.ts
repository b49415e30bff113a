import type { Actor } from '#lib/auth/actor'
import { getCoverForForm, getCovers, getVenuePhoto } from '#lib/events/pictures/queries'
import type { CoverOwner } from '#lib/events/pictures/schema'
import { type CoverSpec, coverSpecOf } from '#lib/events/pictures/view'
import { getVenue } from '#lib/events/venue/queries'
import type { PictureView } from '#lib/site/pictures/view'
import { coverVersion } from '#lib/site/pictures/view'

/** The saved cover and venue photo for an event's form, and the initial values of their fields. */
export type SavedCoverAndVenue = {
  cover: PictureView | null
  /** The generated cover; null for a series, whose events each have their own. */
  coverSpec?: CoverSpec | null
  photo: PictureView | null
  values: Record<string, string>
}

/** The cover of an event or series, and the venue details, for the edit form. For organizers. */
export async function getCoverAndVenue(
  actor: Actor,
  owner: CoverOwner | null,
  place: string | null | undefined,
): Promise<SavedCoverAndVenue> {
  const cover = owner && (await getCoverForForm(actor, owner))
  const [venue, photo] = place ? [await getVenue(actor, place), await getVenuePhoto(actor, { place })] : [null, null]
  const texts = Object.entries({
    coverAlt: cover?.alt,
    photoAlt: photo?.alt,
    directions: venue?.directions,
    doorCode: venue?.doorCode,
  })
  const values = Object.fromEntries(
    texts.flatMap(([name, text]) => [
      [name, text ?? ''],
      [`${name}Was`, text ?? ''],
    ]),
  )
  const seen = { coverSeen: coverVersion(cover), placeSeen: place ?? '', placeRevision: String(venue?.revision ?? 0) }
  const event = owner?.of === 'event' ? await getCovers(actor, owner.id) : null
  return { cover, coverSpec: event && coverSpecOf(event), photo, values: { ...values, ...seen } }
}
