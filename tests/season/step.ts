import * as fc from 'fast-check'
import type { Result } from '#lib/result'
import { check } from '#tests/season/check'
import { setClock } from '#tests/season/clock'
import { isJoinOpen } from '#tests/season/meetings'
import { findUser, type User, type Who } from '#tests/season/users'
import { isOver, labelOf, names, type Person, type StoredEvent, type World } from '#tests/season/world'
import { runDueJobs } from '#tests/support/community/due-jobs'

/** Which event a step is about: one that is not over, or the one whose Join opened last. */
type When = 'upcoming' | 'latest'

/** One thing that happens in a season. The site may refuse it; the invariants hold either way. */
export type Step = (world: World, when?: When) => Promise<void>

/** Every step draws someone, and an event. */
export type Scene = { world: World; person: Person; event: StoredEvent }
export type UserScene = { world: World; user: User; event: StoredEvent }

/** Null if there was nothing to do. */
type Act<In, Choices> = (scene: In, choices: Choices) => Promise<Result<unknown> | null>
type Drawn<Choices> = { [Key in keyof Choices]: fc.Arbitrary<Choices[Key]> }

/** Mostly the next event, so that features meet. */
const eventNumber = fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 0, 1, 2)

/** Which of several things. */
export const which = fc.nat(5)
export const pick = <T>(all: T[], at: number): T | undefined => all[at % all.length]

/** The words of all kinds of steps that were made with `userStep`. Each must succeed in the seasons of `npm run test:slow`. */
export const userStepKinds = new Set<string>()

/**
 * Defines a kind of step for one of the five members.
 * @param words - for the history; PERSON and EVENT stand for those of the scene
 */
export function step<Choices extends object>(
  words: string,
  choices: Drawn<Choices>,
  act: Act<Scene, Choices>,
): fc.Arbitrary<Step> {
  // A step that names no one still happens after its member has deleted their account.
  const who = words.includes('PERSON') ? names : (['organizer'] as const)
  return stepsOf(words, who, choices, async ({ world, user, event }, chosen) => {
    const person = world.people.find(({ name }) => name === user.name) ?? world.people[0]
    return person ? act({ world, person, event }, chosen) : null
  })
}

/** The same for any user, who is drawn from `who`. */
export function userStep<Choices extends object>(
  words: string,
  who: readonly Who[],
  choices: Drawn<Choices>,
  act: Act<UserScene, Choices>,
): fc.Arbitrary<Step> {
  userStepKinds.add(words)
  return stepsOf(words, who, choices, act)
}

function stepsOf<Choices extends object>(
  words: string,
  among: readonly Who[],
  choices: Drawn<Choices>,
  act: Act<UserScene, Choices>,
): fc.Arbitrary<Step> {
  return fc
    .tuple(fc.constantFrom(...among), eventNumber, fc.record(choices))
    .map(([who, number, chosen]) => async (world, when = 'upcoming') => {
      await advance(world)
      const scene = sceneOf(world, who, when, number)
      if (!scene) return
      const told = words.replace('PERSON', scene.user.name).replace('EVENT', () => labelOf(scene.event))
      const details = Object.keys(chosen).length > 0 ? ` ${JSON.stringify(chosen)}` : ''
      world.history.push(`${new Date(world.time).toISOString().slice(0, 16)}Z ${told}${details}`)
      const result = await act(scene, chosen as Choices)
      if (!result) return void world.history.pop()
      if (result.ok) world.succeeded.add(words)
      else world.history.push(`    refused: ${result.failure.message}`)
      world.twin.accepted.set(world.time, result.ok)
      await settle(world, scene.user)
    })
}

function sceneOf(world: World, who: Who, when: When, number: number): UserScene | null {
  const upcoming = world.events.filter((event) => !isOver(event))
  const latest = world.events.findLast((event) => event.status === 'published' && isJoinOpen(event))
  const event = (when === 'latest' && latest) || upcoming[number % upcoming.length]
  const user = event && findUser(world, event, who)
  return event && user ? { world, user, event } : null
}

/** The same steps, about the event whose Join opened last: it is running, or over. */
export function atLatest(steps: fc.Arbitrary<Step[]>): fc.Arbitrary<Step[]> {
  return steps.map((all) => all.map((one) => (world, when) => one(world, when ?? 'latest')))
}

/** The same step about an upcoming event, also among steps about the latest one. */
export function atUpcoming(kind: fc.Arbitrary<Step>): fc.Arbitrary<Step> {
  return kind.map((one) => (world) => one(world, 'upcoming'))
}

/** Draws from kinds of steps, each as often as its weight says. */
export function weighted(...kinds: [weight: number, kind: fc.Arbitrary<Step>][]): fc.Arbitrary<Step> {
  return fc.oneof(...kinds.map(([weight, arbitrary]) => ({ weight, arbitrary })))
}

/** How far the clock moves between two steps, in ms. A step takes much less, so the machine's speed doesn't matter. */
const stepMs = 61_000

/** Moves the clock to the next step, or further. */
export async function advance(world: World, to = 0): Promise<void> {
  world.time = Math.max(to, world.time + stepMs)
  world.choices = null
  world.mayLoosen = null
  world.mayExceedLimit = null
  await setClock(world.time)
}

/**
 * Lets the worker catch up, if it runs, and checks the result.
 * @param actor - who has just acted
 */
export async function settle(world: World, actor?: User): Promise<void> {
  if (world.workerRuns) await runDueJobs()
  await check(world, actor)
}
