import * as fc from 'fast-check'
import { applyEvents, type BoardActor, decide } from '#domains/board/decide/decide'
import { SYSTEM_COMMANDS, type SystemCommand } from '#domains/board/decide/people'
import { type BoardEvent, withoutNamesAndTexts } from '#domains/board/model/board-events'
import { type BoardCommand, boardCommand } from '#domains/board/model/schema'
import { type Board, newBoard, type Settings } from '#domains/board/model/state'
import { CLOSING_ROUND_MS } from '#domains/board/rules/after-meeting'
import type { LogRow } from '#tests/support/board/replay'
import { type CommandDraft, noon, site } from '#tests/unit/board/boards'
import { actorOf, commandFor, type Try } from '#tests/unit/board/tries'

/**
 * How often commands are tried, compared with the others: the most important ones, and those that are often refused.
 */
const OFTEN: Partial<Record<CommandDraft['type'], number>> = {
  ...{ propose: 3, vote: 4, 'start-topic': 3, thumb: 2, 'add-line': 2, 'set-phase': 2, 'change-settings': 2 },
  ...{ 'start-clock': 2, 'stop-clock': 2, 'merge-topics': 2, 'unmerge-topic': 2, 'raise-hand': 2, rate: 3 },
  ...{ 'drop-topic': 2, 'carry-topic': 2, 'carry-in': 2, hide: 3, undo: 4, 'take-over': 3 },
  ...{ 'readmit-participant': 2, 'make-moderator': 2, 'end-moderator': 2, 'next-topic': 3, 'hold-outcome': 2 },
  ...{ 'time-up': 2, 'round-up': 2, 'outcome-due': 2, join: 2, 'moderator-back': 2, 'let-go': 2, sit: 3 },
  'lower-hand': 3,
}

/** Every command, repeated as often as it is tried. */
export const TYPES = [
  ...boardCommand.options.map(({ shape }) => shape.type.value),
  ...(Object.keys(SYSTEM_COMMANDS) as SystemCommand['type'][]),
].flatMap((type) => Array<CommandDraft['type']>(OFTEN[type] ?? 1).fill(type))

/** Openings for some histories, because few get there by chance. This one has two topics, and discusses the first. */
const TO_A_TOPIC: Try[] = [
  { type: 'propose', who: 1, pick: 0, passes: 1_000 },
  { type: 'propose', who: 3, pick: 0, passes: 1_000 },
  { type: 'set-phase', who: 0, pick: 2, passes: 1_000 },
  { type: 'start-topic', who: 0, pick: 0, passes: 1_000 },
]
const TO_A_ROUND: Try[] = [...TO_A_TOPIC, { type: 'time-up', who: 0, pick: 5, passes: 310_000 }]
const TO_AN_OUTCOME: Try[] = [
  ...TO_A_ROUND,
  ...[0, 1, 2, 3, 4].map((who): Try => ({ type: 'thumb', who, pick: who % 2, passes: 1_000 })),
  { type: 'round-up', who: 0, pick: 0, passes: 20_000 },
]
const TO_A_HELD_OUTCOME: Try[] = [...TO_AN_OUTCOME, { type: 'hold-outcome', who: 0, pick: 0, passes: 1_000 }]
const TO_A_VOTE: Try[] = [
  ...TO_A_TOPIC.slice(0, 2),
  { type: 'set-phase', who: 0, pick: 1, passes: 1_000 },
  ...[1, 2, 3, 4].map((who): Try => ({ type: 'vote', who, pick: who % 2, passes: 1_000 })),
]
const TO_MOVED_VOTES: Try[] = [
  ...TO_A_VOTE,
  ...[1, 2, 3].map((pick): Try => ({ type: 'move-votes', who: 0, pick, passes: 1_000 })),
]
const TO_A_RETURN: Try[] = [
  ...TO_A_VOTE,
  { type: 'offer-intro', who: 2, pick: 0, passes: 1_000 },
  { type: 'withdraw-intro', who: 2, pick: 0, passes: 1_000 },
  { type: 'remove-participant', who: 0, pick: 1, passes: 1_000 },
  { type: 'readmit-participant', who: 0, pick: 1, passes: 1_000 },
  { type: 'vote', who: 1, pick: 1, passes: 1_000 },
]
const TO_A_SECOND_VOTE: Try[] = [
  ...TO_A_VOTE,
  { type: 'set-phase', who: 0, pick: 2, passes: 1_000 },
  { type: 'start-topic', who: 0, pick: 0, passes: 1_000 },
  { type: 'finish-topic', who: 0, pick: 0, passes: 1_000 },
  { type: 'set-phase', who: 0, pick: 1, passes: 1_000 },
]
const TO_A_MERGE: Try[] = [
  ...TO_A_VOTE,
  { type: 'vote', who: 1, pick: 0, passes: 1_000 },
  { type: 'propose', who: 1, pick: 1, passes: 1_000 },
  { type: 'merge-topics', who: 0, pick: 0, passes: 1_000 },
]
const TO_THE_END: Try[] = [...TO_A_TOPIC, { type: 'set-phase', who: 0, pick: 60, passes: 20_000 }]
const TO_A_DROP: Try[] = [...TO_THE_END, { type: 'drop-topic', who: 0, pick: 1, passes: 1_000 }]
const TO_A_CLOSING_ROUND: Try[] = [
  ...TO_THE_END,
  ...[0, 1, 3].map((who): Try => ({ type: 'set-takeaway', who, pick: 0, passes: 1_000 })),
  { type: 'add-topic-takeaway', who: 1, pick: 1, passes: 1_000 },
]
const TO_LATE_NOTES: Try[] = [
  ...TO_A_MERGE,
  { type: 'add-line', who: 3, pick: 0, passes: 1_000 },
  { type: 'set-phase', who: 0, pick: 60, passes: 20_000 },
  ...[0, 1, 3, 4].map((pick): Try => ({ type: 'add-line', who: 1, pick, passes: 1_000 })),
  { type: 'add-line', who: 1, pick: 0, passes: CLOSING_ROUND_MS },
]
const TO_A_REUSED_VOTE: Try[] = [
  ...TO_A_VOTE,
  { type: 'vote', who: 1, pick: 0, passes: 1_000 },
  { type: 'hide', who: 0, pick: 0, passes: 1_000 },
  { type: 'propose', who: 2, pick: 1, passes: 1_000 },
  ...[1, 2, 2].map((pick): Try => ({ type: 'vote', who: 1, pick, passes: 1_000 })),
]
const TO_A_PAUSE: Try[] = [...TO_A_TOPIC, { type: 'pause-timebox', who: 0, pick: 0, passes: 20_000 }]
const TO_A_TURNED_DOWN_NAME: Try[] = [
  ...[2, 4, 5].map((pick): Try => ({ type: 'attend', who: 0, pick, passes: 1_000 })),
  { type: 'turn-down', who: 0, pick: 4, passes: 1_000 },
  { type: 'let-in', who: 1, pick: 1, passes: 1_000 },
]

/** Three tables, of which the second and third are discussing. */
const TO_TABLES: Try[] = [
  ...[1, 2, 3, 4].map((who): Try => ({ type: 'propose', who, pick: who, passes: 1_000 })),
  { type: 'set-tables', who: 0, pick: 2, passes: 1_000 },
  ...[1, 2, 3, 4, 5].map((who): Try => ({ type: 'sit', who, pick: who, passes: 1_000 })),
  { type: 'name-table', who: 0, pick: 1, passes: 1_000 },
  { type: 'set-phase', who: 0, pick: 2, passes: 1_000 },
  { type: 'start-topic', who: 1, pick: 0, passes: 1_000 },
  { type: 'start-topic', who: 2, pick: 1, passes: 1_000 },
  { type: 'raise-hand', who: 4, pick: 1, passes: 1_000 },
  { type: 'call-on', who: 2, pick: 2, passes: 1_000 },
]
const TO_TWO_ROUNDS: Try[] = [
  ...TO_TABLES,
  ...[1, 2].map((who): Try => ({ type: 'time-up', who, pick: 2, passes: 310_000 })),
  ...[1, 2, 4, 5].map((who): Try => ({ type: 'thumb', who, pick: who % 2, passes: 1_000 })),
]

/** The settings of a board, and the commands that people try. */
export type History = { settings: Settings; tries: Try[] }

/**
 * Random settings, and random commands of these types by random people, including some who have not joined or may not
 * send them.
 */
export const historyOf = (types: readonly CommandDraft['type'][]): fc.Arbitrary<History> =>
  fc.record({
    settings: fc.record({
      votesEach: fc.integer({ min: 1, max: 3 }),
      stacking: fc.boolean(),
      votesHidden: fc.boolean(),
      votesNamed: fc.boolean(),
      topicsHidden: fc.boolean(),
      authorsHidden: fc.boolean(),
      selfVotes: fc.boolean(),
      notesHidden: fc.boolean(),
      chathamHouse: fc.boolean(),
      earlyVoting: fc.boolean(),
      realThumbs: fc.constantFrom(false, false, false, true),
      admission: fc.constant('guests' as const),
      ladder: fc.constantFrom([60, 30], [300, 180, 120], [300]),
      romanVoteSeconds: fc.constantFrom(0, 20),
    }),
    tries: fc
      .tuple(
        fc.constantFrom(
          [],
          TO_A_VOTE,
          TO_A_RETURN,
          TO_A_MERGE,
          TO_A_SECOND_VOTE,
          TO_A_ROUND,
          TO_A_ROUND,
          TO_AN_OUTCOME,
          TO_A_HELD_OUTCOME,
          TO_MOVED_VOTES,
          TO_A_PAUSE,
          TO_A_TURNED_DOWN_NAME,
          TO_THE_END,
          TO_A_DROP,
          TO_A_CLOSING_ROUND,
          TO_LATE_NOTES,
          TO_A_REUSED_VOTE,
          TO_TABLES,
          TO_TABLES,
          TO_TWO_ROUNDS,
        ),
        fc.array(
          fc.record({
            type: fc.constantFrom(...types),
            who: fc.constantFrom(0, 0, 0, 1, 2, 3, 4, 5, 6, 7),
            pick: fc.nat({ max: 60 }),
            passes: fc.constantFrom(0, 0, 1, 1_000, 20_000, 70_000, 310_000, -5_000),
          }),
          { minLength: 1, maxLength: 120, size: 'max' },
        ),
      )
      .map(([opening, rest]) => [...opening, ...rest]),
  })

export const aHistory = historyOf(TYPES)

/** A single try. */
export const aTry: fc.Arbitrary<Pick<Try, 'type' | 'pick'>> = fc.record({
  type: fc.constantFrom(...TYPES),
  pick: fc.nat({ max: 60 }),
})

/** A try with its result: the board before and after, and the events if it was accepted. */
export type Step = {
  before: Board
  after: Board
  by: BoardActor
  command: BoardCommand | SystemCommand
  now: number
  events: BoardEvent[] | null
}

/** A played history: the final board, each step, and the log. */
export type Played = { board: Board; steps: Step[]; log: LogRow[] }

/** The commands that only the site sends. */
export const ofTheSite: ReadonlySet<string> = new Set(Object.keys(SYSTEM_COMMANDS))

/** Plays a history on a board with six participants. p0 moderates; p0 to p2 are members. */
export function play({ settings, tries }: History): Played {
  let board = newBoard(settings, noon)
  let now = noon
  const steps: Step[] = []
  const log: LogRow[] = []
  const joins: Try[] = [0, 1, 2, 3, 4, 5].map((who) => ({ type: 'join', who, pick: 0, passes: 0 }))
  for (const [index, attempt] of [...joins, ...tries].entries()) {
    now += attempt.passes
    const command = commandFor(board, attempt, `c${index}`)
    const by = ofTheSite.has(command.type) ? site : actorOf(board, attempt.who)
    const result = decide(board, command, by, now)
    const after = result.ok ? applyEvents(board, result.value, now) : board
    steps.push({ before: board, after, by, command, now, events: result.ok ? result.value : null })
    if (result.ok)
      log.push(
        JSON.parse(JSON.stringify({ at: after.lastAt, events: result.value.map(withoutNamesAndTexts) })) as LogRow,
      )
    board = after
  }
  return { board, steps, log }
}
