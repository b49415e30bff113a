import * as fc from 'fast-check'
import { createEvent } from '#domains/events/edit/commands'
import { eventBody } from '#domains/events/schema'
import { createSeries } from '#domains/events/series/commands'
import { seriesBody } from '#domains/events/series/schema'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { Breach } from '#tests/season/breach'
import { setClock } from '#tests/season/clock'
import { connectChat } from '#tests/season/oracles/chat'
import { newTwin, twins } from '#tests/season/oracles/twins'
import { type Plan, plans } from '#tests/season/plan'
import { settle } from '#tests/season/step'
import { whereabouts } from '#tests/season/steps-organizer'
import { absentName, newUser, organizerName, signIn, strangerName, type User, visitorName } from '#tests/season/users'
import { wordsOfUser } from '#tests/season/words'
import { guestNames, names, type Person, quietNames, type World } from '#tests/season/world'
import { aMember, valued } from '#tests/support/community/factories'
import { emptyTables } from '#tests/support/database/rows'

// A season: members, guests and an organizer use a series and a single event for some weeks, from the invitation to the
// published notes. After each random step, the checks in check.ts must hold. It needs a database of its own, with the clock
// of clock.ts.

/** Shortly before clocks change in America. */
const firstDay = Date.parse('2031-03-03T17:11:00Z')

/** `played` is the number of steps up to the one that failed. */
type Outcome = { world: World; played: number; error: Error | null }

/** What happened in a season. If it broke an invariant, `breach` says which, and `history` has only the steps needed for that. */
export type Report = {
  history: string[]
  breach: string | null
  /** The kinds of steps that the site accepted. */
  succeeded: Set<string>
  /** How many things that people saw were compared with a twin. */
  compared: number
}

/** Plays the season of a seed. Every fourth has a twin, which takes as long again. */
export async function playSeason(seed: number): Promise<Report> {
  const season = await draw(plans, seed)
  const playPlan = seed % 4 === 0 ? playWithTwin : play
  const whole = await playPlan(season)

  // Shrinking plays the season again many times, which can take longer than anyone waits.
  if (whole.error) console.log(`season ${seed} fails at step ${whole.played}, and is being shortened: ${whole.error}`)

  const { world, error } = whole.error ? await shrink(season, whole, playPlan) : whole
  const breach = error && (error instanceof Breach ? String(error) : `${error.stack}`)
  return { history: world.history, breach, succeeded: whole.world.succeeded, compared: whole.world.twin.compared }
}

/** Plays a plan whose steps depend on each other, so a failure is not shortened. */
export async function playFixedSeason(fixed: fc.Arbitrary<Plan>): Promise<Outcome> {
  return play(await draw(fixed, 1))
}

async function draw(from: fc.Arbitrary<Plan>, seed: number): Promise<Plan> {
  const [season] = await fc.sample<Plan>(from, { seed, numRuns: 1, plugins: [fc.unbiased()] })
  if (!season) throw new Error('No season was drawn.')
  return season
}

/** Leaves out ever shorter runs of steps, as long as the same invariant breaks. It needs fewer plays than fast-check's own. */
async function shrink(plan: Plan, failed: Outcome, playPlan: (plan: Plan) => Promise<Outcome>): Promise<Outcome> {
  let shortest = { steps: plan.steps.slice(0, failed.played), outcome: failed }
  for (const size of [36, 12, 4, 1])
    for (let end = shortest.steps.length; end > 0; end -= size) {
      const fewer = shortest.steps.filter((_step, at) => at < end - size || at >= end)
      if (fewer.length === shortest.steps.length) continue
      const outcome = await playPlan({ ...plan, steps: fewer })
      if (outcome.error?.name === failed.error?.name) shortest = { steps: fewer.slice(0, outcome.played), outcome }
    }
  return shortest.outcome
}

async function playWithTwin(plan: Plan): Promise<Outcome> {
  const first = await play(plan)
  if (first.error || first.world.twin.authors.size === 0) return first
  const second = await play(plan, true)
  if (second.error) return second
  const [error = null] = twins(first.world.twin, second.world.twin)
  return { ...first, error }
}

/** @param swaps - whether this is the twin */
async function play(plan: Plan, swaps = false): Promise<Outcome> {
  const world = await createWorld(plan, swaps)
  let played = 0
  try {
    await settle(world)
    for (const step of plan.steps) {
      played++
      await step(world)
      if (swaps && world.twin.ended) break
    }
    return { world, played, error: null }
  } catch (error) {
    return { world, played, error: error as Error }
  }
}

/** A new community with a series and a draft. The members are subscribers and have a tag. */
async function createWorld({ settings, titles }: Plan, swaps: boolean): Promise<World> {
  await db().$executeRawUnsafe(emptyTables)
  await setClock(firstDay)
  const organizer = await aMember(organizerName, 'organizer')
  const people: Person[] = []
  for (const name of [...names, ...quietNames])
    people.push({ ...(await aMember(name)), blocked: false, unsubscribed: false, inbox: [] })
  for (const person of people) valued(await setOwnSubscription(person, 'on'))
  await db().person.updateMany({ where: { role: 'member' }, data: { tags: ['friend'] } })
  const accounts = [organizer, ...people, await aMember(absentName)]
  for (const account of accounts) await signIn(account)
  const users: User[] = [
    ...[visitorName, strangerName, ...guestNames].map((name) => newUser(name)),
    ...accounts.map((account) => newUser(account.name, account)),
  ]
  await connectChat()
  const times = { startTime: '18:00', endTime: '19:00', timeZone: 'America/Los_Angeles' }
  const common = { ...whereabouts, ...times, plusOnes: 1, wantedHosts: 1, ...settings }
  const repeats = { title: titles.series, weekday: 'TH', from: '2031-03-01', ahead: 3, publishes: true }
  const series = valued(await createSeries(organizer, seriesBody.parse({ ...common, ...repeats })))
  valued(await createEvent(organizer, eventBody.parse({ ...common, title: titles.single, date: '2031-03-18' })))
  return {
    time: firstDay,
    workerRuns: true,
    remindedAt: 0,
    choices: null,
    mayLoosen: null,
    mayExceedLimit: null,
    organizer,
    people,
    users,
    linkUsers: [],
    words: users.flatMap(({ name }) => (name === visitorName ? [] : wordsOfUser(name))),
    wordsMade: 0,
    meetings: new Map(),
    twin: newTwin(swaps),
    milestones: [],
    succeeded: new Set(),
    seriesId: series.id,
    weekly: settings.repeat === 'weekly',
    events: [],
    doorCodes: new Map(),
    changedQuietly: new Map(),
    switchedTo: new Map(),
    untold: new Map(),
    editedByHand: new Map(),
    firstQuestions: new Map(),
    chat: { invitedTo: new Set(), isUpToDate: true },
    calledOff: new Set(),
    openedByHand: new Set(),
    helpersAtCancellation: new Map(),
    history: [`A series on Thursdays at 18:00 in Los Angeles: ${JSON.stringify(settings)}`],
  }
}
