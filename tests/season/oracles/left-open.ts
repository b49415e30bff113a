import { db } from '#lib/db/client'
import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { isClosed } from '#tests/season/meetings'
import { labelOf, type StoredEvent, type World } from '#tests/season/world'
import { day, hour } from '#tests/support/community/factories'

/** A forgotten board closes by itself, and no other does. Only the worker's schedule does that. */
export async function* leftOpen({ world, earlier }: Evidence): AsyncIterable<Breach> {
  if (world.remindedAt !== world.time) return

  for (const event of world.events) {
    const before = earlier.find(({ id }) => id === event.id)
    if (!before?.board || isClosed(before)) continue

    const isForgotten = await isForgottenNow(world, event)
    if (isClosed(event) && !isForgotten) yield new Breach('Left open: only a forgotten board closes', labelOf(event))
    if (!isClosed(event) && isForgotten && before.board.phase === 'discussing')
      yield new Breach('Left open: a forgotten board closes', labelOf(event))
    if (isClosed(event) && !event.notes) yield new Breach('Left open: the draft follows', labelOf(event))
  }
}

/** What opening a board sends, in a participant's name. */
const arrivals = ['join', 'admit-seat', 'claim-guest', 'attend', 'list', 'set-done']

async function isForgottenNow({ time }: World, { id, status, endsAt }: StoredEvent): Promise<boolean> {
  const sinceEnd = time - endsAt.getTime()
  if (status !== 'published' || sinceEnd < 3 * hour || sinceEnd > 7 * day) return false

  const byPeople = { boardId: id, participantId: { not: null }, type: { notIn: arrivals } }
  return (await db().boardCommand.count({ where: { ...byPeople, at: { gt: new Date(time - hour) } } })) === 0
}
