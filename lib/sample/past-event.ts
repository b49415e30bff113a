import { flowing } from '#prisma/seed/flowing'
import type { SeedEvent } from '#prisma/seed/types'
import { instantOf } from '../dates.ts'
import { clockTimestamp, type Tx } from '../db/client.ts'
import { mergeSettings } from '../events/rules-row.ts'
import { createEvent, publishEventRow } from '../events/store.ts'
import { newId } from '../ids.ts'
import { mustRender } from '../markdown/render.ts'
import { putNotes } from '../notes/commands.ts'

const dayMs = 86_400_000

type Loaded = { id: string; startsAt: Date; endsAt: Date }

/** Loads a past event; null if it exists. Without a recorded time it takes the whole day. */
export async function loadEvent(tx: Tx, seed: Omit<SeedEvent, 'notes'>): Promise<Loaded | null> {
  const startsAt = instant(seed.date, seed.startTime, seed.timeZone)
  const endsAt = seed.endTime
    ? instant(seed.date, seed.endTime, seed.timeZone)
    : new Date(startsAt.getTime() + dayMs - 60_000)
  const { markdown: summary, tree: summaryTree } = mustRender(flowing(seed.summary))
  const event = { id: newId(), startsAt, endsAt }
  const seats = { joinUrl: null, capacity: null, ...mergeSettings({ mode: seed.mode }) }
  if (!(await createEvent(tx, { ...seed, ...event, ...seats, summary, summaryTree }))) return null
  await publishEventRow(tx, event.id, await clockTimestamp(tx))
  return event
}

/** Publishes the notes of an event that was just loaded, as of its end. */
export async function loadNotes(tx: Tx, { id, endsAt }: Loaded, markdown: string): Promise<void> {
  await putNotes(tx, id, { text: mustRender(markdown), publishedAt: endsAt })
}

function instant(date: string, time: string | null, timeZone: string): Date {
  const at = instantOf({ date, time, timeZone })
  if (at === 'gap') throw new Error(`${time} on ${date} does not exist in ${timeZone}: clocks skip it.`)
  return at
}
