import { mayEditEvents, maySeeEvent } from '#domains/events/policy'
import { type Bytes, convertPictureToPngOrJpeg, type PictureCopy } from '#domains/site/pictures/queries'
import type { PictureSize, PictureView } from '#domains/site/pictures/rules'
import { readPicture } from '#domains/site/pictures/store'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { isId } from '#lib/ids'
import { lruCache } from '#lib/lru'
import type { CoverOwner } from './schema.ts'
import * as store from './store.ts'
import { type CoverSpec, coverSpecOf, type EventWithCover, generatedCoverUrl } from './view.ts'
import { drawCover } from './view-generated-cover.ts'

/** The cover picture of an event or a series, for its page in Organize; null if there is none. */
export async function getCoverForForm(actor: Actor, owner: CoverOwner): Promise<PictureView | null> {
  return mayEditEvents(actor) ? store.readCover(owner, 'form') : null
}

export async function getVenuePhoto(event: { place: string | null }): Promise<PictureView | null> {
  return event.place === null ? null : store.readVenuePhoto(event.place)
}

/**
 * Loads a picture. One that isn't public is only for organizers and for those who edit notes that contain it. While those notes
 * are shared by link, its random id is enough. It doesn't become public, because caches would keep it after sharing stops.
 */
export async function getPicture(
  actor: Actor,
  id: string,
  size: PictureSize,
): Promise<{ bytes: Bytes; isPublic: boolean } | null> {
  const picture = isId(id) ? await readPicture(db(), id, size, actor.kind === 'member' ? actor.id : null) : null
  return picture?.isPublic || picture?.isShared || picture?.isEdited || mayEditEvents(actor) ? picture : null
}

/** A cache of generated covers. Drawing one takes about 15 ms, and its file is about 20 KB. */
const drawnCovers = lruCache<Bytes>(200)

export function getGeneratedCover(cover: CoverSpec): Bytes {
  return drawnCovers(generatedCoverUrl(cover), () => new TextEncoder().encode(drawCover(cover)))
}

/** An event's uploaded and generated cover; null if the actor may not see the event. */
export async function getCovers(actor: Actor, eventId: string): Promise<EventWithCover | null> {
  const event = isId(eventId) ? await store.readCovers(eventId) : null
  return event && maySeeEvent(actor, event) ? event : null
}

/**
 * An event’s cover for emails and link previews: the uploaded one as JPEG, or the generated one as PNG. `version`
 * changes when the cover does. Null if the actor may not see the event.
 */
export async function getCoverImage(
  actor: Actor,
  eventId: string,
): Promise<(PictureCopy & { version: string }) | null> {
  const event = await getCovers(actor, eventId)
  if (!event) return null
  const version = (event.cover?.url ?? generatedCoverUrl(coverSpecOf(event))).split('/').at(-1) ?? ''
  if (!event.cover)
    return { ...(await convertPictureToPngOrJpeg(getGeneratedCover(coverSpecOf(event)), 'drawing')), version }
  const picture = await getPicture(actor, version, 'large')
  return picture && { ...(await convertPictureToPngOrJpeg(picture.bytes, 'cover')), version }
}
