import { clockTimestamp, type Tx } from '#lib/db/client'
import { writeCover } from '#lib/events/pictures/commands'
import type { CoverOwner } from '#lib/events/pictures/schema'
import { findCover, updateCoverSeed } from '#lib/events/pictures/store'
import { wrongField } from '#lib/events/rules-row'
import { saveVenueRow } from '#lib/events/venue/store'
import { paths } from '#lib/paths'
import { editedMeanwhile, ok, type Result } from '#lib/result'
import { hasPicture } from '#lib/site/pictures/store'
import { coverVersion } from '#lib/site/pictures/view'
import type { CoverAndVenue } from './schema.ts'

/** Saves the cover and the venue details of a locked event or series. On a refusal, the caller must roll back. */
export async function saveCoverAndVenue(
  tx: Tx,
  owner: CoverOwner,
  { place }: { place?: string | undefined },
  extras: CoverAndVenue | undefined,
): Promise<Result<null>> {
  if (!extras) return ok(null)
  for (const name of ['cover', 'photo'] as const) {
    const id = extras[`${name}Id`]
    if (id && !extras[`${name}Removed`] && !(await hasPicture(tx, id)))
      return wrongField(name, 'We no longer have that upload. Choose the picture again.')
  }
  const { coverSeed } = extras
  if (coverSeed && owner.of === 'event') await updateCoverSeed(tx, owner.id, () => coverSeed)
  const cover = await changeCover(tx, owner, extras)
  return cover.ok && place ? changeVenue(tx, place, extras) : cover
}

async function changeCover(tx: Tx, owner: CoverOwner, extras: CoverAndVenue): Promise<Result<null>> {
  if (!extras.coverId && !extras.coverRemoved && extras.coverAlt === extras.coverAltWas) return ok(null)
  const before = await findCover(tx, owner)
  const saved = before.coverId ? { url: paths.storedPicture(before.coverId), alt: before.coverAlt } : null
  if (extras.coverSeen !== coverVersion(saved)) return editedMeanwhile('changed the cover')
  const coverId = extras.coverRemoved ? null : (extras.coverId ?? before.coverId)
  if (coverId || saved) await writeCover(tx, owner, { coverId, coverAlt: coverId ? (extras.coverAlt ?? '') : '' })
  return ok(null)
}

async function changeVenue(tx: Tx, place: string, extras: CoverAndVenue): Promise<Result<null>> {
  const { directions, doorCode, photoId, photoAlt } = extras
  const changed = {
    ...(directions !== extras.directionsWas && { directions: directions ?? '' }),
    ...(doorCode !== extras.doorCodeWas && { doorCode: doorCode ?? null }),
    ...((photoId || photoAlt !== extras.photoAltWas) && { photoAlt: photoAlt ?? place }),
    ...(photoId && { photoId }),
    ...(extras.photoRemoved && { photoId: null, photoAlt: '' }),
  }
  if (Object.keys(changed).length === 0) return ok(null)
  const revision = place === extras.placeSeen ? extras.placeRevision : undefined
  return (await saveVenueRow(tx, place, changed, await clockTimestamp(tx), revision))
    ? ok(null)
    : editedMeanwhile('changed this place')
}
