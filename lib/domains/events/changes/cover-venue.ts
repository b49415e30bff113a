import { writeCover } from '#domains/events/pictures/commands'
import { getCoverForForm, getCovers, getVenuePhoto } from '#domains/events/pictures/queries'
import type { CoverOwner } from '#domains/events/pictures/schema'
import { findCover, updateCoverSeed } from '#domains/events/pictures/store'
import { type CoverSpec, coverSpecOf } from '#domains/events/pictures/view'
import type { WithRow } from '#domains/events/rules-with'
import { saveVenueRow } from '#domains/events/venue/store'
import { getVenue } from '#domains/events/venue/venue'
import { coverVersion, type PictureView } from '#domains/site/pictures/rules'
import { isPictureStored } from '#domains/site/pictures/store'
import type { Actor } from '#lib/auth/actor'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import { pictureIdOf } from '#lib/markdown/links'
import { paths } from '#lib/paths'
import { editConflict, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import type { CoverAndVenue } from './schema-cover-venue.ts'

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
  const [venue, photo] = place ? [await getVenue(actor, place), await getVenuePhoto({ place })] : [null, null]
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

/**
 * Saves the cover and the venue details of a locked event or series, and checks that all its pictures are stored. On a
 * refusal, the caller must roll back.
 */
export async function saveCoverAndVenue(
  tx: Tx,
  owner: CoverOwner,
  { place, with: rows }: { place?: string | null | undefined; with?: WithRow[] | null | undefined },
  typed: CoverAndVenue | undefined,
): Promise<Result<null>> {
  for (const { name, picture } of rows ?? [])
    if (picture && !(await isPictureStored(tx, pictureIdOf(picture))))
      return wrongField('with', t('We don’t have the picture for “{name}”. Choose it again.', { name }))
  if (!typed) return ok(null)

  const extras = await withoutSecretLinks(tx, typed)
  for (const name of ['cover', 'photo'] as const) {
    const id = extras[`${name}Id`]
    if (id && !extras[`${name}Removed`] && !(await isPictureStored(tx, id)))
      return wrongField(name, t('We no longer have that upload. Choose the picture again.'))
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
  if (extras.coverSeen !== coverVersion(saved)) return editConflict(t('Someone else just changed the cover.'))
  const coverId = extras.coverRemoved ? null : (extras.coverId ?? before.coverId)
  if (coverId || saved) await writeCover(tx, owner, { coverId, coverAlt: coverId ? (extras.coverAlt ?? '') : '' })
  return ok(null)
}

export function changesDirectionsOrDoorCode(extras: CoverAndVenue): boolean {
  return extras.directions !== extras.directionsWas || extras.doorCode !== extras.doorCodeWas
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
  return (await saveVenueRow(tx, place, changed, await readDatabaseTime(tx), revision))
    ? ok(null)
    : editConflict(t('Someone else just changed this place.'))
}
