import type { Tx } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { type BoardDefaults, defaultBoard } from '#lib/site/schema-board-defaults'
import { readSite } from '#lib/site/store'
import { type InheritedPrivacy, stricterPrivacyOf } from './rules-inherited-privacy.ts'
import { createBoardIfMissing } from './store-create-board.ts'

/** The privacy that a copy of an event inherits. Null if there is no such event. */
export function readPrivacyOfEvent(tx: Tx, id: string): Promise<InheritedPrivacy | null> {
  return readStrictestPrivacy(tx, { id })
}

/** The privacy that a series' new events inherit. Null if the series has no events. */
export async function readPrivacyOfSeries(tx: Tx, seriesId: string): Promise<InheritedPrivacy | null> {
  const planned = await readPrivacyOfFurthestDate(tx, seriesId)
  const held = await readPrivacyOfLastMeeting(tx, seriesId)
  if (!planned || !held) return planned

  // Moderators hide topics or counts for a single vote, so a meeting passes on only what it promised its guests.
  const { chathamHouse, notesHidden, admission } = held
  return stricterPrivacyOf(planned, { ...planned, chathamHouse, notesHidden, admission })
}

async function readPrivacyOfLastMeeting(tx: Tx, seriesId: string): Promise<InheritedPrivacy | null> {
  const last = await tx.event.findFirst({
    where: { seriesId, status: 'published', startsAt: { lte: new Date() } },
    select: { id: true },
    orderBy: { startsAt: 'desc' },
  })

  return last && readPrivacyOfEvent(tx, last.id)
}

/** Skipped and canceled dates after that one can only make it stricter, because no one keeps their settings up to date. */
async function readPrivacyOfFurthestDate(tx: Tx, seriesId: string): Promise<InheritedPrivacy | null> {
  const latest = await tx.event.findFirst({
    where: { seriesId, status: { not: 'cancelled' }, skippedFrom: null },
    select: { startsAt: true },
    orderBy: { startsAt: 'desc' },
  })

  return readStrictestPrivacy(tx, { seriesId, ...(latest && { startsAt: { gte: latest.startsAt } }) })
}

/** Makes an event that this transaction has created at least as private as `inherited`. */
export async function inheritPrivacy(tx: Tx, id: string, inherited: InheritedPrivacy | null): Promise<void> {
  const initial = inherited && (await readPrivacyOfEvent(tx, id))
  if (!inherited || !initial) return

  const { chathamHouse, notesHidden, ...ofBoard } = stricterPrivacyOf(inherited, initial)
  if (differsFrom(initial, { chathamHouse, notesHidden }))
    await tx.event.update({ where: { id }, data: { chathamHouse, notesHidden } })

  // An event follows the site's defaults until it has a board, so it gets one only if it needs one.
  if (!differsFrom(initial, ofBoard)) return
  await createBoardIfMissing(tx, id, true)
  await tx.board.update({ where: { id }, data: { ...ofBoard, ...(ofBoard.topicsHidden && { voting: false }) } })
}

function differsFrom(privacy: InheritedPrivacy, changes: Partial<InheritedPrivacy>): boolean {
  return Object.entries(changes).some(([name, value]) => privacy[name as keyof InheritedPrivacy] !== value)
}

async function readStrictestPrivacy(tx: Tx, where: Prisma.EventWhereInput): Promise<InheritedPrivacy | null> {
  const select = { chathamHouse: true, notesHidden: true, board: true } as const
  const events = await tx.event.findMany({ where, select, orderBy: { startsAt: 'asc' } })
  if (events.length === 0) return null

  const defaults: BoardDefaults = (await readSite(tx))?.board ?? defaultBoard
  return events
    .map(({ board, ...event }): InheritedPrivacy => ({ ...(board ?? defaults), ...event }))
    .reduce(stricterPrivacyOf)
}
