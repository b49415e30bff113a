import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { meetingOf } from '#tests/season/meetings'
import { boardsIn } from '#tests/season/readings'
import type { User } from '#tests/season/users'
import { wordsIn } from '#tests/season/words'
import type { StoredEvent, World } from '#tests/season/world'

// Under the Chatham House Rule, nothing that others see depends on who proposed a topic. So a season is played a second
// time, in which the other one of two people proposes, and the two plays are compared.

export type Twin = {
  /** Whether this is the second play. */
  swaps: boolean
  /** Who proposes in one play and not in the other, and at which events. */
  authors: Set<User>
  eventIds: Set<string>
  /** By time: whether the site accepted the step. */
  accepted: Map<number, boolean>
  /** What the others saw, by time, reader and source. Planted words and counts, since ids and times always differ. */
  views: Map<string, { time: number; saw: string }>
  /** The rule was lifted, or an author was deleted. From then on, the plays may differ. */
  ended: boolean
  /** How many views were compared. */
  compared: number
}

export const newTwin = (swaps: boolean): Twin => ({
  ...{ swaps, authors: new Set(), eventIds: new Set() },
  ...{ accepted: new Map(), views: new Map(), ended: false, compared: 0 },
})

/** Which of two users proposes a topic. They must have done the same in this step. */
export function authorAmong(world: World, event: StoredEvent, [one, other]: [User, User]): User {
  if (!meetingOf(world, event).chathamHouse || world.twin.ended) return one
  world.twin.authors.add(one).add(other)
  world.twin.eventIds.add(event.id)
  return world.twin.swaps ? other : one
}

/** Records what everyone but the authors sees. */
export function recordViews({ world, readings }: Evidence): void {
  const { twin, time } = world
  twin.ended ||=
    [...twin.eventIds].some((id) => !meetingOf(world, { id }).chathamHouse) ||
    [...twin.authors].some((one) => one.deleted)
  if (twin.ended || twin.authors.size === 0) return
  const note = (user: User, what: string, event: StoredEvent | undefined, saw: unknown[]) => {
    const key = `${new Date(time).toISOString().slice(0, 16)}Z ${user.label}, ${what}${event ? ` of ${event.date}` : ''}`
    if (!twin.authors.has(user)) twin.views.set(key, { time, saw: saw.join(' ') })
  }
  const textsIn = (value: unknown) => wordsIn(world, value).map(({ text }) => text)
  // Topics with the same votes are in random order.
  for (const { user, source, event, value } of readings) note(user, source, event, [...new Set(textsIn(value))].sort())
  for (const { user, event, page } of boardsIn(readings)) {
    note(user, 'the order of people on the board', event, textsIn(page.people))
    note(user, 'the number of people on the board', event, [page.counts.people])
    if (user.link) note(user, 'their number of topics', event, [page.me?.topics.length, page.me?.topicsLeft])
  }
}

/** Compares the plays until the site answers a step differently, as it may for the authors themselves. */
export function* twins(first: Twin, second: Twin): Iterable<Breach> {
  const times = [...first.accepted.keys(), ...second.accepted.keys()]
  const until = Math.min(...times.filter((time) => first.accepted.get(time) !== second.accepted.get(time)))
  for (const [key, { time, saw }] of first.views) {
    const other = second.views.get(key)
    if (time >= until || !other) continue
    first.compared++
    if (other.saw !== saw)
      yield new Breach(
        'Twins: others see the same, whoever proposed',
        `${key}: “${saw}”, but in the twin “${other.saw}”`,
      )
  }
}
