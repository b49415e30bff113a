import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { clockTimestamp, type Tx, transaction } from '#lib/db/client'
import { prepareUpload } from '#lib/events/pictures/commands'
import { readVenuePhoto } from '#lib/events/pictures/store'
import { mayEditEvents } from '#lib/events/policy'
import { noSuchEvent } from '#lib/events/rules'
import { wrongField } from '#lib/events/rules-row'
import { findEvent } from '#lib/events/store'
import { editedMeanwhile, fail, ok, organizersOnly, type Result } from '#lib/result'
import type { Bytes } from '#lib/site/pictures/queries'
import { createPicture, type NewPicture } from '#lib/site/pictures/store'
import type { PlaceInput, VenueInput } from './schema.ts'
import { savePhotoColumns, saveVenueRow } from './store.ts'

/**
 * Saves the directions, door code and photo of an event's place. They apply to all events at that place.
 * @param upload - a new photo; empty to keep the current one
 */
export async function saveVenue(
  actor: Actor,
  input: VenueInput,
  upload: Bytes = new Uint8Array(),
): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return organizersOnly('manage events')
  const { id, directions = '', doorCode = null } = input
  const event = await findEvent(id)
  if (!event) return noSuchEvent()
  const { place, mode } = event
  if (!place || mode === 'online') return fail('conflict', 'no-place', 'This event has no place. Add one first.')
  if (input.revision !== undefined && input.place && input.place !== place)
    return editedMeanwhile(`moved this event to ${place}`, 'Save again only if this is right for that place.')
  const photo = await preparePhotoChange(place, input, upload)
  if (!photo.ok) return photo
  return transaction(async (tx) => {
    if (!(await saveVenueRow(tx, place, { directions, doorCode }, await clockTimestamp(tx), input.revision)))
      return editedMeanwhile('saved this place')
    if (photo.value) await changePhoto(tx, place, photo.value)
    await recordAuditEntry(tx, actor, {
      act: 'event-edited',
      subject: 'event',
      subjectId: id,
      detail: { moved: false },
    })
    return ok(null)
  })
}

/**
 * Saves the details of an event's place, for the API. An unchanged photo keeps its alt text unless a new one is sent.
 */
export async function saveVenueFromApi(
  actor: Actor,
  id: string,
  { picture, ...place }: PlaceInput,
): Promise<Result<null>> {
  const upload = Uint8Array.from(Buffer.from(picture ?? '', 'base64'))
  const event = upload.length === 0 && place.alt === undefined ? await findEvent(id) : null
  const photo = event?.place ? await readVenuePhoto(event.place) : null
  return saveVenue(actor, { ...place, id, alt: place.alt ?? photo?.alt }, upload)
}

/** A change to a place's photo: a new picture, its removal, or only new alt text. */
type PhotoChange = { picture: NewPicture | 'none' | 'same'; alt: string }

async function preparePhotoChange(
  place: string,
  { alt = '', removePhoto }: VenueInput,
  upload: Bytes,
): Promise<Result<PhotoChange | null>> {
  if (removePhoto) return ok({ picture: 'none', alt: '' })
  const picture = await prepareUpload(upload)
  if (!picture.ok) return picture
  if (!picture.value && !(await readVenuePhoto(place))) return ok(null)
  return alt
    ? ok({ picture: picture.value ?? 'same', alt })
    : wrongField('alt', 'Say what the photo shows, for people who can’t see it.')
}

async function changePhoto(tx: Tx, place: string, { picture, alt }: PhotoChange): Promise<void> {
  const photoAlt = alt
  if (picture === 'same') return savePhotoColumns(tx, place, { photoAlt })
  const photoId = picture === 'none' ? null : await createPicture(tx, picture)
  return savePhotoColumns(tx, place, { photoId, photoAlt })
}
