import { readQuorumParticipants } from '#domains/board/store/read'
import { countAttendanceSoFar } from '#domains/events/attendance/store'
import { db } from '#lib/db/client'
import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { isOn, meetingOf } from '#tests/season/meetings'
import { labelOf, type StoredEvent, type World } from '#tests/season/world'

/** Arrivals never lower the total, and votes wait for the right people. */
export async function* presence({ world, events }: Evidence): AsyncIterable<Breach> {
  for (const event of events) {
    yield* arrivals(world, event)
    if (isOn(event)) yield* room(world, event)
  }
}

async function* arrivals(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const meeting = meetingOf(world, event)
  const before = meeting.counted
  const total = (await countAttendanceSoFar(db(), event.id)) ?? 0
  const people = everyoneThere(world, event)
  meeting.counted = { total, people }

  const hasOnlyArrivals = before && people.size > before.people.size && people.isSupersetOf(before.people)
  if (hasOnlyArrivals && total < before.total)
    yield new Breach('Presence: an arrival never lowers the total', `${labelOf(event)}: ${before.total}, then ${total}`)
}

/** An entry for each way in which someone came, so that checking in someone who is on the board is an arrival too. */
function everyoneThere(world: World, event: StoredEvent): Set<string> {
  const { active, checkedIn, walkIns } = meetingOf(world, event)
  const numbered = (label: string, length = 0) => Array.from({ length }, (_, at) => `${label} ${at}`)

  return new Set([
    ...[...active].map((name) => `${name} on the board`),
    ...[...checkedIn.keys()].map((name) => `${name} checked in`),
    ...numbered('walk-in', walkIns),
    ...numbered('on paper', event.board?.paperVoters),
  ])
}

/** A season has no open streams, so every phone is as good as locked a minute after its join. */
async function* room(world: World, event: StoredEvent): AsyncIterable<Breach> {
  const { active, early, checkedIn } = meetingOf(world, event)
  const awaitedIds = await readQuorumParticipants(db(), event.id, [])
  const disconnected = await db().participant.findMany({
    where: { boardId: event.id, removedAt: null, joinedAt: { lt: new Date(Date.now() - 120_000) } },
  })

  for (const { name, account } of world.users) {
    const participant = account && disconnected.find(({ personId }) => personId === account.id)
    if (!participant) continue

    const isOnCall = event.mode === 'online' || checkedIn.get(name) === 'link'
    const isAwaited = (active.has(name) || early.has(name)) && !isOnCall
    if (awaitedIds.includes(participant.id) !== isAwaited)
      yield new Breach(
        `Presence: votes ${isAwaited ? 'wait' : 'don’t wait'} for this guest`,
        `${name}, ${labelOf(event)}`,
      )
  }
}
