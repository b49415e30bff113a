import { isDeepStrictEqual } from 'node:util'
import type { Breach } from '#tests/season/breach'
import { collectMail } from '#tests/season/inbox'
import { checkInvariants } from '#tests/season/invariants'
import { isClosed, noteMeetings } from '#tests/season/meetings'
import { agreement } from '#tests/season/oracles/agreement'
import { kept } from '#tests/season/oracles/kept'
import { offered } from '#tests/season/oracles/offered'
import { secrets } from '#tests/season/oracles/secrets'
import { noteSights } from '#tests/season/oracles/twins'
import { type Reading, readEvent, readMail, readSite } from '#tests/season/readings'
import { standingOf } from '#tests/season/standing'
import type { User } from '#tests/season/users'
import { noteChoices, readEvents, type StoredEvent, type World } from '#tests/season/world'

/** What an oracle gets after a step: the events that it touched, and what people can read now. */
export type Evidence = { world: World; events: StoredEvent[]; readings: Reading[] }

type Oracle = (evidence: Evidence) => Iterable<Breach> | AsyncIterable<Breach>

const oracles: Oracle[] = [secrets, agreement, offered, kept]

/**
 * Reads what the last step changed and sent, and checks it.
 * @throws Breach
 */
export async function check(world: World, actor?: User): Promise<void> {
  const earlier = world.events
  world.events = await readEvents()
  noteChoices(world, earlier)
  noteMeetings(world)
  const delivered = await collectMail(world)
  await checkInvariants(world, earlier, delivered)
  const evidence = await gather(world, earlier, actor)
  evidence.readings.push(...delivered.flatMap(([person, mail]) => readMail(world, person, mail)))
  noteSights(evidence)
  for (const oracle of oracles) for await (const breach of oracle(evidence)) throw breach
}

/** Reading is what takes a season's time. So after most steps, only a few people read, and only the events that changed. */
async function gather(world: World, earlier: StoredEvent[], actor: User | undefined): Promise<Evidence> {
  const before = (event: StoredEvent) => earlier.find(({ id }) => id === event.id)
  const users = world.users.filter(({ deleted }) => !deleted)
  const shown = world.events.filter(({ status }) => status !== 'draft')
  const milestones = milestonesOf(world)
  const everything = milestones.some((one) => !world.milestones.includes(one))
  world.milestones = milestones
  const events = shown.filter((event) => (everything && isUsed(event)) || !isDeepStrictEqual(before(event), event))
  const readings = await Promise.all([
    ...events
      .filter(isUsed)
      .map((event) => readEvent(world, event, everything ? users : oneOfEach(world, event, users, actor), everything)),
    everything ? readSite(world) : [],
  ])
  return { world, events, readings: readings.flat() }
}

const isUsed = ({ board, notes, walkIns, rsvps }: StoredEvent) =>
  board !== null || notes !== null || walkIns > 0 || rsvps.some(({ cameAt }) => cameAt)

/** When one of these is new, everyone reads everything. */
function milestonesOf({ events, users }: World): string[] {
  return [
    ...events.filter(isClosed).map(({ id }) => `closed ${id}`),
    ...events.filter((event) => isUsed(event) && event.endsAt.getTime() <= Date.now()).map(({ id }) => `ended ${id}`),
    ...events.filter(({ notes }) => notes?.status === 'published').map(({ id }) => `published ${id}`),
    ...users.filter(({ deleted }) => deleted).map(({ name }) => `deleted ${name}`),
  ]
}

/** The actor, and one user for each standing at the event. */
function oneOfEach(world: World, event: StoredEvent, users: User[], actor: User | undefined): User[] {
  const ordered = [...users.filter((user) => user === actor), ...users]
  const alike = Map.groupBy(ordered, (user) => JSON.stringify(standingOf(world, event, user)))
  return [...alike.values()].flatMap((group) => group.slice(0, 1))
}
