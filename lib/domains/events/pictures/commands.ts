import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { lockOccurrences, lockSeries, markSettingsOverridden } from '#domains/events/recurrence/store'
import { noSuchEvent, noSuchSeries } from '#domains/events/rules'
import { type CoverColumns, lockEvent } from '#domains/events/store'
import { type Bytes, resizePictureForStorage } from '#domains/site/pictures/queries'
import { noPictureChosenError } from '#domains/site/pictures/rules'
import { createPicture, type NewPicture } from '#domains/site/pictures/store'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry, recordEventEdit } from '#lib/auth/audit-log'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import type { CoverAction, CoverOwner } from './schema.ts'
import * as store from './store.ts'
import { nextCoverSeed } from './view.ts'

/** An uploaded picture and its alt text. If `bytes` is empty, the current picture stays. */
export type PictureInput = { bytes: Bytes; alt: string }

export async function convertUploadedPicture(bytes: Bytes): Promise<Result<NewPicture | null>> {
  return bytes.length === 0 ? ok(null) : resizePictureForStorage(bytes)
}

/** Saves a cover picture, and emails no one. A series' cover also goes to its upcoming events without their own. */
export async function saveCover(actor: Actor, owner: CoverOwner, { bytes, alt }: PictureInput): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const picture = await convertUploadedPicture(bytes)
  if (!picture.ok) return picture
  return changeCover(actor, owner, async (tx, before) => {
    const coverId = picture.value ? await createPicture(tx, picture.value) : before.coverId
    return coverId === null ? noPictureChosenError('picture') : ok({ coverId, coverAlt: alt })
  })
}

/** Removes the cover picture of an event, or of a series and its upcoming events without their own. Idempotent. */
export async function removeCover(actor: Actor, owner: CoverOwner): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return changeCover(actor, owner, async () => ok({ coverId: null, coverAlt: '' }))
}

/** Gives an event another generated cover. An uploaded cover, if any, still takes precedence. */
export async function shuffleCover(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    if (!(await lockEvent(tx, id))) return noSuchEvent()
    await store.updateCoverSeed(tx, id, nextCoverSeed)
    await recordEventEdit(tx, actor, id)
    return ok(null)
  })
}

export async function saveOrRemoveCover(actor: Actor, owner: CoverOwner, action: CoverAction): Promise<Result<null>> {
  if (action.action === 'remove') return removeCover(actor, owner)
  const bytes = Uint8Array.from(Buffer.from(action.picture ?? '', 'base64'))
  return saveCover(actor, owner, { bytes, alt: action.alt })
}

async function changeCover(
  actor: Actor,
  owner: CoverOwner,
  choose: (tx: Tx, before: CoverColumns) => Promise<Result<CoverColumns>>,
): Promise<Result<null>> {
  const { of, id } = owner
  return transaction(async (tx) => {
    if (of === 'event' && !(await lockEvent(tx, id))) return noSuchEvent()
    if (of === 'series' && !(await lockSeries(tx, id))) return noSuchSeries()
    if (of === 'series') await lockOccurrences(tx, id)
    const before = await store.findCover(tx, owner)
    const cover = await choose(tx, before)
    if (!cover.ok) return cover
    if (before.coverId === null && cover.value.coverId === null) return ok(null)
    await writeCover(tx, owner, cover.value)
    if (of === 'series') await recordAuditEntry(tx, actor, { act: 'series-edited', subject: 'series', subjectId: id })
    else await recordEventEdit(tx, actor, id)
    return ok(null)
  })
}

/** Saves the cover of an event or a series. The caller must hold the lock on its row. */
export async function writeCover(tx: Tx, { of, id }: CoverOwner, cover: CoverColumns): Promise<void> {
  const now = await readDatabaseTime(tx)
  if (of === 'series') return store.setSeriesCover(tx, id, cover, now)
  const { seriesId } = await store.setEventCover(tx, id, cover, now)
  if (seriesId) await markSettingsOverridden(tx, id, ['cover'])
}
