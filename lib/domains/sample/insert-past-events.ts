import { mergeSettings } from '#domains/events/rules-event-row'
import { type CompleteEvent, createEvents } from '#domains/events/store'
import { lockSlugs, readTakenSlugs } from '#domains/events/store-slugs'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { localTimeToInstant } from '#lib/time/dates'
import { dayMs } from '#lib/time/lengths'
import type { SeedEvent } from '#prisma/seed/types'
import { unwrapLines } from '#prisma/seed/unwrap-lines'

type Seed = Omit<SeedEvent, 'notes'>
type Times = { id: string; startsAt: Date; endsAt: Date }

/** Creates the past events that don’t exist yet, and returns them in order. */
export async function seedPastEvents<S extends Seed>(tx: Tx, seeds: readonly S[]): Promise<(S & Times)[]> {
  await lockSlugs(tx)
  const taken = await readTakenSlugs(tx)
  const events = seeds.filter(({ slug }) => !taken.has(slug)).map((seed) => ({ ...seed, ...newEventIdAndTimes(seed) }))
  await createEvents(tx, events.map(eventRowOf))
  return events
}

/** A sample event's start and end, with a new id. Without a start or end time, it lasts the whole day. */
function newEventIdAndTimes({ date, startTime, endTime, timeZone }: Seed): Times {
  const startsAt = localTimeToDateOrThrow(date, startTime, timeZone)
  const endsAt = endTime
    ? localTimeToDateOrThrow(date, endTime, timeZone)
    : new Date(startsAt.getTime() + dayMs - 60_000)
  return { id: newId(), startsAt, endsAt }
}

function eventRowOf(event: Seed & Times): CompleteEvent {
  const { id, slug, title, date, startTime, endTime, timeZone, startsAt, endsAt, mode, place, links } = event
  const { markdown: summary, tree: summaryTree } = renderMarkdownOrThrow(unwrapLines(event.summary))
  return {
    ...{ id, slug, title, summary, summaryTree, mode, links, status: 'published', revision: 1 },
    ...{ date, startTime, endTime, timeZone, startsAt, endsAt },
    ...mergeSettings({ mode, place }),
  }
}

/** Publishes the notes of newly created events, dated at each event's end. */
export async function seedNotes(tx: Tx, events: readonly (Times & { notes: string | null })[]): Promise<void> {
  await upsertManyNotes(
    tx,
    events.flatMap(({ id, endsAt, notes }) =>
      notes ? { eventId: id, text: renderMarkdownOrThrow(notes), publishedAt: endsAt } : [],
    ),
  )
}

function localTimeToDateOrThrow(date: string, time: string | null, timeZone: string): Date {
  const at = localTimeToInstant({ date, time, timeZone })
  if (at === 'gap') throw new Error(`${time} on ${date} does not exist in ${timeZone}: clocks skip it.`)
  return at
}
