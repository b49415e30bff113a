import fc from 'fast-check'
import { db } from '#lib/db/client'
import { createEvent } from '#lib/events/commands'
import { eventBody } from '#lib/events/schema'
import { createSeries } from '#lib/events/series/commands'
import { seriesBody } from '#lib/events/series/schema'
import { switchSubscription } from '#lib/people/subscriptions/commands'
import { setClock } from '#tests/season/clock'
import { Breach } from '#tests/season/invariants'
import { type Plan, plans } from '#tests/season/plan'
import { settle } from '#tests/season/step'
import { whereabouts } from '#tests/season/steps-organizer'
import { names, type Person, type World } from '#tests/season/world'
import { aMember, valued } from '#tests/support/factories'
import { emptyTables } from '#tests/support/rows'

// A season: five members and an organizer use a series and a single event for some weeks. After each random step, the
// invariants in invariants.ts must hold. It needs a database of its own, with the clock of clock.ts.

/** Shortly before clocks change in America. */
const firstDay = Date.parse('2031-03-03T17:11:00Z')

type Outcome = { history: string[]; error: Error | null }

/** What happened in a season. If it broke an invariant, `breach` says which, and `history` has only the steps needed for that. */
export type Report = { history: string[]; breach: string | null }

/** Plays the season of a seed. */
export async function playSeason(seed: number): Promise<Report> {
  const [season] = fc.sample(plans, { seed, numRuns: 1, unbiased: true })
  if (!season) throw new Error('No season was drawn.')
  const whole = await play(season)
  const { history, error } = whole.error ? await shrink(season, whole) : whole
  return { history, breach: error && (error instanceof Breach ? String(error) : `${error.stack}`) }
}

/** Leaves out ever shorter runs of steps, as long as the same invariant breaks. It needs fewer plays than fast-check's own. */
async function shrink(plan: Plan, failed: Outcome): Promise<Outcome> {
  let shortest = { steps: plan.steps, outcome: failed }
  for (const size of [12, 4, 1])
    for (let end = shortest.steps.length; end > 0; end -= size) {
      const fewer = shortest.steps.filter((_step, at) => at < end - size || at >= end)
      const outcome = await play({ ...plan, steps: fewer })
      if (outcome.error?.name === failed.error?.name) shortest = { steps: fewer, outcome }
    }
  return shortest.outcome
}

async function play(plan: Plan): Promise<Outcome> {
  const world = await createWorld(plan)
  try {
    await settle(world)
    await fc.asyncModelRun(() => ({ model: world, real: null }), plan.steps)
    return { history: world.history, error: null }
  } catch (error) {
    return { history: world.history, error: error as Error }
  }
}

/** A new community with a series and a draft. Everyone is a subscriber and has a tag. */
async function createWorld({ settings, titles }: Plan): Promise<World> {
  await db().$executeRawUnsafe(emptyTables)
  await setClock(firstDay)
  const organizer = await aMember('Olga', 'organizer')
  const people: Person[] = []
  for (const name of names) people.push({ ...(await aMember(name)), blocked: false, unsubscribed: false, inbox: [] })
  for (const person of people) valued(await switchSubscription(person, 'on'))
  await db().person.updateMany({ where: { role: 'member' }, data: { tags: ['friend'] } })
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
    organizer,
    people,
    seriesId: series.id,
    weekly: settings.repeat === 'weekly',
    events: [],
    doorCodes: new Map(),
    changedQuietly: new Map(),
    untold: new Map(),
    editedByHand: new Map(),
    firstQuestions: new Map(),
    calledOff: new Set(),
    history: [`A series on Thursdays at 18:00 in Los Angeles: ${JSON.stringify(settings)}`],
  }
}
