import * as fc from 'fast-check'
import { Chance } from '#tests/faults/chance'
import { aTry, ofTheSite } from '#tests/unit/board/histories'
import type { Try } from '#tests/unit/board/tries'

/**
 * How a command is sent: once; again after the response; to both processes at the same time; or without waiting for the
 * response, with or without a retry.
 */
export type Delivery = 'once' | 'twice' | 'both' | 'lost-then-again' | 'lost-for-good'
/** The defect of a malformed command. */
export type Garble = 'forged' | 'endless' | 'nested' | 'unknown' | null

/** A client's action after a pause. */
export type Step = {
  pauseMs: number
  attempt: Pick<Try, 'type' | 'pick'>
  delivery: Delivery
  garble: Garble
  process: 0 | 1
}

/** A fault: the pause before it, and its duration. */
export type Fault = {
  afterMs: number
  what: 'kill' | 'database-fast' | 'database-immediate' | 'cut' | 'cut-some' | 'stall' | 'deaf'
  target: number
  forMs: number
}

const MEAN_PAUSE_MS = 350

/** Commands that every participant may send. The others are for moderators or for the site itself. */
const EVERYBODY: readonly [Try['type'], ...Try['type'][]] = [
  ...(['vote', 'vote', 'vote', 'vote', 'unvote', 'set-done', 'propose', 'edit-topic', 'withdraw-topic'] as const),
  ...(['add-line', 'add-line', 'edit-line', 'remove-line', 'thumb', 'thumb', 'raise-hand', 'lower-hand'] as const),
  ...(['carry-in', 'offer-intro', 'withdraw-intro'] as const),
]
/** What people send in a room that is split into tables. */
const AT_TABLES: readonly [Try['type'], ...Try['type'][]] = [
  ...([
    'thumb',
    'thumb',
    'thumb',
    'thumb',
    'thumb',
    'thumb',
    'thumb',
    'thumb',
    'sit',
    'sit',
    'vote',
    'propose',
  ] as const),
  ...(['start-topic', 'start-topic', 'start-topic', 'start-topic', 'finish-topic', 'continue-topic', 'undo'] as const),
  'next-topic',
  ...(['pause-timebox', 'resume-timebox', 'end-timebox', 'hold-outcome', 'raise-hand', 'call-on', 'add-line'] as const),
]
/** Each client's first commands, so that there is content to act on. */
const OPENING: readonly Try['type'][] = ['propose', 'add-line', 'vote']
const DELIVERIES: readonly [Delivery, ...Delivery[]] = [
  ...(['once', 'once', 'once', 'once', 'once', 'once', 'once'] as const),
  ...(['twice', 'both', 'lost-then-again', 'lost-for-good'] as const),
]

/** Faults of processes and the database, and faults of connections. Repeated entries are more likely. */
const HEAVY = ['kill', 'kill', 'database-fast', 'database-immediate'] as const
const LIGHT = ['cut', 'cut-some', 'cut-some', 'cut-some', 'stall', 'deaf', 'deaf', 'deaf'] as const

/** The steps of a client, determined by the seed. Few use commands that need more privileges, and fewer are malformed. */
export async function stepsOf(
  seed: number,
  client: number,
  seconds: number,
  moderates: boolean,
  split = false,
): Promise<Step[]> {
  const own = seed * 1_000 + client
  const chance = new Chance(own)
  const count = Math.ceil((seconds * 1_000) / MEAN_PAUSE_MS) * 2
  return (await fc.sample(aTry, { seed: own, numRuns: count })).map((tried, at) => ({
    pauseMs: chance.between(0, 2 * MEAN_PAUSE_MS),
    attempt: { ...tried, ...typeOf(tried, chance, moderates, split ? AT_TABLES : EVERYBODY, OPENING[at]) },
    delivery: chance.of(DELIVERIES),
    garble: chance.is(0.05) ? chance.of(['forged', 'endless', 'nested', 'unknown'] as const) : null,
    process: chance.of([0, 1] as const),
  }))
}

function typeOf(
  { type, pick }: Pick<Try, 'type' | 'pick'>,
  chance: Chance,
  moderates: boolean,
  usual: typeof EVERYBODY,
  first: Try['type'] | undefined,
): Pick<Try, 'type' | 'pick'> {
  const [anything, likely, closes] = [chance.is(moderates ? 0.6 : 0.1), chance.of(usual), chance.is(0.1)]
  if (first) return { type: first, pick }
  if (!anything || (ofTheSite.has(type) && !closes)) return { type: likely, pick }
  // Closing the board makes most commands impossible, so it is rare.
  return { type, pick: type === 'set-phase' && !closes ? pick % 55 : pick }
}

/**
 * The planned faults: `heavy` ones for processes and the database, and `light` ones for connections, which run in parallel.
 */
export function faultsOf(seed: number, seconds: number): { heavy: Fault[]; light: Fault[] } {
  const chance = new Chance(seed * 1_000 + 999)
  const [heavyFirst, lightFirst] = [eachOnce(HEAVY, chance), eachOnce(LIGHT, chance)]
  const heavy = Array.from(
    { length: Math.ceil(seconds / 2) },
    (_, at): Fault => ({
      afterMs: chance.between(2_000, 5_000),
      what: heavyFirst[at] ?? chance.of(HEAVY),
      target: chance.between(0, 1),
      forMs: chance.between(0, 2_000),
    }),
  )
  const light = Array.from(
    { length: seconds * 4 },
    (_, at): Fault => ({
      afterMs: chance.between(100, 1_200),
      what: lightFirst[at] ?? chance.of(LIGHT),
      target: chance.between(0, 59),
      forMs: chance.between(300, 4_000),
    }),
  )
  return { heavy, light }
}

/** Each item once in random order. The plan starts with these, so that a run of sufficient length includes every kind. */
function eachOnce<T>(items: readonly T[], chance: Chance): T[] {
  const drawn = [...new Set(items)].map((item) => [chance.next(), item] as const)
  return drawn.toSorted(([one], [other]) => one - other).map(([, item]) => item)
}
