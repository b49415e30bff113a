import { staysOpenMs } from '#domains/events/meeting-links/api'
import { findPersonalMeetingPath } from '#domains/events/meeting-links/meeting-links'
import { convertUploadedPicture } from '#domains/events/pictures/commands'
import { getVenuePhoto } from '#domains/events/pictures/queries'
import { readVenuePhoto } from '#domains/events/pictures/store'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { findEvent } from '#domains/events/store'
import type { Bytes } from '#domains/site/pictures/queries'
import type { PictureView } from '#domains/site/pictures/rules'
import { createPicture, type NewPicture } from '#domains/site/pictures/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordEventEdit } from '#lib/auth/audit-log'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { isId } from '#lib/ids'
import { editConflict, fail, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import type { EventAccess, PlaceInput, Venue, VenueInput } from './api.ts'
import { readVenue, saveVenueRow } from './store.ts'

/** Saves a place's directions, door code and photo for all events there. What isn't sent stays. */
export async function saveVenue(
  actor: Actor,
  typed: VenueInput,
  upload: Bytes = new Uint8Array(),
): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const input = await withoutSecretLinks(db(), typed)
  const { id, directions, doorCode } = input
  const event = await findEvent(id)
  if (!event) return noSuchEvent()
  const { place, mode } = event
  if (!place || mode === 'online') return fail('conflict', 'no-place', t('This event has no place. Add one first.'))
  if (input.revision !== undefined && input.place && input.place !== place)
    return editConflict(
      t('Someone else just moved this event to {place}.', { place }),
      t('Save again only if this is right for that place.'),
    )
  const photo = await preparePhotoChange(place, input, upload)
  if (!photo.ok) return photo

  const sent = {
    ...(directions !== undefined && { directions: directions ?? '' }),
    ...(doorCode !== undefined && { doorCode }),
  }
  return transaction(async (tx) => {
    if (!(await saveVenueRow(tx, place, sent, await readDatabaseTime(tx), input.revision)))
      return editConflict(t('Someone else just saved this place.'))
    if (photo.value) await applyVenuePhotoChange(tx, place, photo.value)
    await recordEventEdit(tx, actor, id)
    return ok(null)
  })
}

/** Like `saveVenue`, with the photo in base64. An unchanged photo keeps its alt text unless a new one is sent. */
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

type PhotoChange = { picture: NewPicture | 'none' | 'same'; alt: string }

async function preparePhotoChange(
  place: string,
  { alt = '', removePhoto }: VenueInput,
  upload: Bytes,
): Promise<Result<PhotoChange | null>> {
  if (removePhoto) return ok({ picture: 'none', alt: '' })
  const picture = await convertUploadedPicture(upload)
  if (!picture.ok) return picture
  if (!picture.value && !(await readVenuePhoto(place))) return ok(null)
  return alt
    ? ok({ picture: picture.value ?? 'same', alt })
    : wrongField('alt', t('Say what the photo shows, for people who can’t see it.'))
}

async function applyVenuePhotoChange(tx: Tx, place: string, { picture, alt }: PhotoChange): Promise<void> {
  const photoAlt = alt
  if (picture === 'same') return savePhotoColumns(tx, place, { photoAlt })
  const photoId = picture === 'none' ? null : await createPicture(tx, picture)
  return savePhotoColumns(tx, place, { photoId, photoAlt })
}

/** How to find the place of an event, for everyone; empty if nothing is known. */
export async function getDirections(event: { place: string | null }): Promise<string> {
  return (event.place === null ? null : await readVenue(event.place))?.directions ?? ''
}

/** Directions and door code of a place, for organizers. */
export async function getVenue(actor: Actor, place: string): Promise<Venue | null> {
  return mayEditEvents(actor) ? readVenue(place) : null
}

/** An event's place as the API returns it. Unknown details are blank. */
export type EditablePlace = Venue & { place: string | null; photo: PictureView | null }

export async function getEditablePlace(actor: Actor, eventId: string): Promise<Result<EditablePlace>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const event = isId(eventId) ? await findEvent(eventId) : null
  if (!event) return noSuchEvent()
  const venue = event.place === null ? null : await readVenue(event.place)
  const photo = await getVenuePhoto(event)
  return ok({ place: event.place, directions: '', doorCode: null, revision: 0, ...venue, photo })
}

/** How to join online, and the door code, for guests with a seat, the event's moderators, and organizers. */
export async function getMeetingLinkAndDoorCode(actor: Actor, eventId: string): Promise<EventAccess | null> {
  return actor.kind === 'member' ? readMeetingLinkAndDoorCode(eventId, isOrganizer(actor) ? null : actor.id) : null
}

/** The fields of `RsvpLinkView` that this file reads. It can't import that type, which is in a later folder. */
type LinkOfGuest = { state: string; personId: string | null; givesSeat: boolean; event: { id: string } }

/** How to join online, and the door code; null unless the guest has a seat. `joinUrl` is their personal link. */
export async function getJoinDetailsByRsvpLink(link: LinkOfGuest): Promise<EventAccess | null> {
  if (link.state !== 'going' || link.personId === null) return null
  const access = await readMeetingLinkAndDoorCode(link.event.id, link.personId)
  return access && { ...access, joinUrl: await findPersonalMeetingPath(link.event.id, link.personId, link.givesSeat) }
}

/**
 * Reads a published event's link to join and its door code. Since meetings run over, this works until an hour after the
 * end, like a guest's personal link.
 * @param personId - the reader, who gets null unless they have a seat or moderate; pass null for an organizer
 */
async function readMeetingLinkAndDoorCode(eventId: string, personId: string | null): Promise<EventAccess | null> {
  // With separate seats, online guests get only the link, and guests in person only the door code.
  const [row = null] = await db().$queryRaw<EventAccess[]>`
    ${prepared} SELECT CASE WHEN online THEN e."joinUrl" END AS "joinUrl",
           CASE WHEN online THEN nullif(e."joinDetails", '') END AS "joinDetails",
           CASE WHEN host OR NOT e."separateSeats" OR r."mode" IS DISTINCT FROM 'online' THEN v."doorCode" END AS "doorCode"
      FROM "Event" e LEFT JOIN "Venue" v ON v."place" = e."place" AND e."mode" <> 'online'
      LEFT JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = ${personId}::uuid AND r."status" = 'going',
      LATERAL (SELECT ${personId}::uuid IS NULL OR EXISTS (
        SELECT 1 FROM "EventModerator" m WHERE m."eventId" = e."id" AND m."personId" = ${personId}::uuid) AS host) who,
      LATERAL (SELECT e."mode" <> 'in-person' AND (host OR NOT e."separateSeats" OR r."mode" = 'online') AS online) how
     WHERE e."id" = ${eventId}::uuid AND event_is_published(e) AND e."overAt" + make_interval(secs => ${staysOpenMs / 1_000}) > clock_timestamp()
       AND (host OR r."id" IS NOT NULL)`
  return row
}

/** Saves a place's photo, or only its alt text. The place's row must exist. */
async function savePhotoColumns(
  tx: Tx,
  place: string,
  photo: { photoId?: string | null; photoAlt: string },
): Promise<void> {
  await tx.venue.update({ where: { place }, data: photo, select: { place: true } })
}
