import type { BoardActor } from '#domains/board/decide/decide'
import type { SystemCommand } from '#domains/board/decide/people'
import { type BoardCommand, boardCommand } from '#domains/board/model/schema'
import type {
  Act,
  Board,
  Current,
  Deputy,
  Id,
  Participant,
  PhaseClock,
  Round,
  Settings,
  TableState,
  Topic,
} from '#domains/board/model/state'
import { earlierTopicKey, type Sources } from '#domains/board/rules/carry-over'
import { moderatesThisBoard } from '#domains/board/rules/policy'
import { aimsOf } from '#tests/unit/board/aims'
import { type CommandDraft, eventTomorrow, noon } from '#tests/unit/board/boards'

/** A random try. `pick` chooses among what is on the board, so that most tries find something. */
export type Try = { type: CommandDraft['type']; who: number; pick: number; passes: number }

/** The participant with this number. p0 moderates, and so do those made moderators. */
export function actorOf(board: Board, who: number): BoardActor {
  const me = board.participants.get(`p${who}`)
  // Varies the time without a moderator, so that standing in is both accepted and refused.
  const standIn = { going: who < 3, awayMs: [90_000, 30_000, 90_000, null][board.version % 4] ?? null }
  return {
    id: `p${who}`,
    moderator: who === 0 || moderatesThisBoard(board, me),
    standIn,
    sources,
    meeting: eventTomorrow,
  }
}

/** Topics of an earlier board: one by a guest, one anonymous, one already carried over, and one that did not remain. */
const sources: Sources = new Map(
  ['person-1', 'person-1', null, 'person-2', 'person-0'].map((personId, at) => [
    earlierTopicKey({ boardId: 'earlier', topicId: `old-${at}` }),
    { title: `word-old-${at}`, details: '', anonymous: at === 1, personId, stays: at !== 4, taken: at === 3 },
  ]),
)

/** What commands can refer to: the board itself, or what a viewer sees of it. */
export type Choices = {
  topics: ReadonlyMap<Id, Pick<Topic, 'id' | 'status'> & { authorId?: Id }>
  lines: ReadonlyMap<Id, unknown>
  participants: ReadonlyMap<
    Id,
    Pick<Participant, 'id' | 'moderates'> & Partial<Pick<Participant, 'table' | 'personId'>>
  >
  acts: ReadonlyMap<Id, Pick<Act, 'id' | 'undone'>>
  rounds: ReadonlyMap<Id, Pick<Round, 'id' | 'endsAt' | 'actsAt'>>
  current: Current | null
  otherTables?: ReadonlyMap<Id, Pick<TableState, 'current'>>
  clock: PhaseClock | null
  deputy: Deputy | null
}

/**
 * The command for a try, on the current board.
 * @param person - returns the id of the participant with this number, if they are not called p0, p1 and so on
 */
export function commandFor(
  whole: Choices,
  attempt: Try,
  id: Id,
  person: (index: number) => Id = (index) => `p${index}`,
): BoardCommand | SystemCommand {
  // Mostly people mean their own table. The moderator and the site mean any.
  const own = attempt.who > 0 && attempt.pick % 7 !== 6 ? whole.participants.get(person(attempt.who))?.table : null
  const split = [...whole.participants.values()].some(({ table }) => table)
  const table = own ?? (split ? (attempt.pick % 3) + 1 : 1)
  const board = { ...whole, current: (whole.otherTables?.get(String(table)) ?? whole).current }
  const chosen = chosenFor(board, attempt, id, person)
  const command = chosen.type === 'start-topic' && table > 1 ? { ...chosen, table } : chosen
  // Sometimes they refer to a topic, timebox or clock that is over.
  const aims =
    attempt.pick % 12 === 11 ? aimsOf(attempt.type, { current: null, clock: null }) : aimsOf(attempt.type, board)
  const keepUntouched = ['set-phase', 'next-topic', 'finish-topic'].includes(command.type) && attempt.pick % 3 === 1
  return { ...command, ...aims, ...(keepUntouched && { keepUntouched }) }
}

// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a flat, exhaustive switch, with one case for a command
function chosenFor(
  board: Choices,
  { type, who, pick }: Try,
  id: Id,
  person: (index: number) => Id,
): BoardCommand | SystemCommand {
  const topicId = among(board.topics, pick)
  const lineId = among(board.lines, pick)
  const participantId = person(pick % 8)
  const kind = (['note', 'takeaway', 'decision', 'action', 'link'] as const)[pick % 5] ?? 'note'
  const word = `word-${id}`
  switch (type) {
    case 'propose':
      return { type, id, title: word, details: word, ...(pick % 3 === 0 && { anonymous: true as const }) }
    case 'carry-in':
      return { type, id, fromBoardId: 'earlier', fromTopicId: `old-${pick % 6}` }
    case 'import-topic':
      return { type, id, title: word, details: word, interest: pick % 3 }
    case 'set-privacy':
      return { type, id, settings: { notesHidden: pick % 2 === 0, chathamHouse: pick % 3 === 0 } }
    case 'set-dropped':
      return { type, id, topicId, dropped: pick % 2 === 0 }
    case 'let-go':
      return { type, id, topicId, participantId: board.topics.get(topicId)?.authorId ?? participantId }
    case 'edit-topic':
      return { type, id, topicId, title: word, details: pick % 2 === 0 ? word : '', onlyTitle: pick % 3 === 0 }
    case 'set-phase': {
      const phase = pick > 55 ? 'closed' : (['collecting', 'voting', 'discussing', 'discussing'] as const)[pick % 4]
      const finish = pick % 16 === 1 && { finishTopicId: board.current?.topicId ?? topicId }
      return { type, id, phase: phase ?? 'voting', ...(pick % 12 === 11 && { from: 'voting' as const }), ...finish }
    }
    case 'set-tables':
      return { type, id, count: (pick % 3) + 1 }
    case 'name-table':
      return { type, id, table: (pick % 3) + 1, name: pick % 4 === 0 ? null : word }
    case 'sit':
      return { type, id, table: (pick % 3) + 1 }
    case 'start-topic':
      return { type, id, topicId }
    case 'next-topic':
      return { type, id, timeboxId: '', topicId }
    case 'finish-topic':
      return { type, id, timeboxId: '' }
    case 'extend-timebox':
      return { type, id, timeboxId: '', seconds: (pick - 20) * 10 + 1 }
    case 'thumb':
      return { type, id, timeboxId: '', value: (['up', 'sideways', 'down'] as const)[pick % 3] ?? 'up' }
    case 'add-line':
      return { type, id, topicId, kind, text: word, ...assigned(kind, participantId) }
    case 'edit-line':
      return { type, id, lineId, kind, text: word, ...assigned(kind, participantId) }
    case 'remove-line':
      return { type, id, lineId }
    case 'remove-participant':
      return { type, id, participantId, ...(pick % 2 === 0 && { words: true as const }) }
    case 'time-up': {
      const { id: timeboxId = 'none', endsAt = null } = board.current?.timebox ?? {}
      const countedIds = Array.from({ length: pick % 8 }, (_, at) => person(at))
      return { type, id, timeboxId, endsAt: endsAt ?? noon, countedIds }
    }
    case 'round-up': {
      const round = board.rounds.get(board.current?.roundId ?? '')
      return { type, id, roundId: round?.id ?? 'none', endsAt: round?.endsAt ?? noon }
    }
    case 'outcome-due': {
      const round = board.rounds.get(board.current?.roundId ?? '')
      return { type, id, roundId: round?.id ?? 'none', actsAt: round?.actsAt ?? noon }
    }
    case 'unpark-topic':
    case 'return-topic':
    case 'unmerge-topic': {
      const status = { 'unpark-topic': 'parked', 'return-topic': 'discussed', 'unmerge-topic': 'merged' }[type]
      const found = [...board.topics.values()].find((topic) => topic.status === status)
      return { type, id, topicId: pick % 5 > 0 && found ? found.id : topicId }
    }
    case 'move-topic':
      return { type, id, topicId, beforeId: pick % 4 === 0 ? null : among(board.topics, pick + 1) }
    case 'merge-topics':
      return { type, id, topicId, intoId: among(board.topics, pick + 1) }
    case 'set-done':
      return { type, id, done: pick % 3 > 0 }
    case 'set-paper-voters':
      return { type, id, count: pick % 4 }
    case 'set-paper-votes':
      return { type, id, topicId, votes: pick % 4 }
    case 'start-clock':
      return { type, id, seconds: 60 + pick }
    case 'change-settings':
      return { type, id, settings: CHANGES[pick % CHANGES.length] ?? {} }
    case 'undo':
      // The last act that is not undone, or the one before.
      return {
        type,
        id,
        actId: [...board.acts.values()].filter((act) => !act.undone).at(pick % 4 ? -1 : -2)?.id ?? 'none',
      }
    case 'call-on':
      return { type, id, topicId: '', participantId: pick % 5 === 0 ? null : participantId }
    case 'raise-hand':
    case 'lower-hand':
      return { type, id, topicId: '', participantId: pick % 3 === 0 ? participantId : person(who) }
    case 'end-moderator': {
      const found = [...board.participants.values()].find(({ moderates }) => moderates)
      return { type, id, participantId: found?.id ?? participantId }
    }
    case 'moderator-back': {
      const { id: deputyId = 'none', at = noon } = board.deputy ?? {}
      return { type, id, deputyId, at }
    }
    case 'join':
      return {
        type,
        id,
        participantId: person(who),
        personId: who < 3 ? `person-${who}` : null,
        name: word,
        hidden: pick === 7,
      }
    case 'move-votes': {
      const personId = `person-${who % 3}`
      const here = [...board.participants.values()].find((one) => one.personId === personId)
      return { type, id, guestId: person(pick), personId, participantId: here?.id ?? id, name: word }
    }
    case 'admit-seat': {
      const personId = `person-${who % 3}`
      const here = [...board.participants.values()].find((one) => one.personId === personId)
      const seat = { seat: { hasRole: false, expired: false }, browser: 'laptop', guestId: null }
      return { type, id, participantId: here?.id ?? person(who), personId, name: word, typedName: word, ...seat }
    }
    case 'claim-guest':
      return { type, id, guestId: person(who), personId: `person-${pick % 5}`, name: word, hidden: pick > 50 }
    case 'clear-attendance':
    case 'meeting-started':
    case 'auto-close':
      return { type, id }
    case 'change-name':
      return { type, id, name: word }
    case 'attend':
      return { type, id, participantId, occasion: 'meeting' }
    case 'note-cancellation':
      return { type, id, participantId, hadCanceled: pick % 2 === 0 }
    case 'arrive':
      return { type, id, participantId, arrival: { belongs: pick % 2 === 0, letIn: pick % 3 === 0 } }
    case 'let-in':
      return {
        type,
        id,
        participantIds: [participantId, person((pick + 3) % 8)],
        ...(pick % 5 === 0 && { evenIfTurnedDown: true as const }),
      }
    case 'turn-down':
      return { type, id, participantIds: [participantId, person((pick + 3) % 8)] }
    case 'list':
    case 'close-for-notes':
    case 'hide-name':
    case 'restore-name':
      return { type, id, participantId }
    case 'rename':
      return { type, id, participantId, name: word }
    case 'forget':
      return { type, id, participantIds: [participantId, person((pick + 3) % 8)], words: pick % 2 === 0 }
    case 'hide':
    case 'restore': {
      const what = (['topic', 'line', 'person'] as const)[pick % 3] ?? 'topic'
      return { type, id, what, targetId: { topic: topicId, line: lineId, person: participantId }[what] }
    }
    case 'set-takeaway':
      return { type, id, text: word }
    case 'add-topic-takeaway': {
      const discussed = [...board.topics.values()].find(({ status }) => status === 'discussed')
      return { type, id, topicId: (pick % 4 > 0 && discussed?.id) || topicId, text: word }
    }
    case 'rate':
      return { type, id, value: (pick % 5) + 1 }
    case 'drop-topic':
    case 'carry-topic':
      return { type, id, topicId: pick % 4 === 0 ? null : topicId }
    default:
      return plain(type, { id, topicId, lineId, participantId, timeboxId: '', clockId: '' })
  }
}

type Plain = { id: Id; topicId: Id; lineId: Id; participantId: Id; timeboxId: Id; clockId: Id }
/** Commands with no other fields than these. Any other command needs its own case above. */
type PlainType<C = BoardCommand> = C extends BoardCommand
  ? [Exclude<keyof C, 'type' | keyof Plain>] extends [never]
    ? C['type']
    : never
  : never

function plain(type: PlainType, values: Plain): BoardCommand {
  const fields = boardCommand.options.find(({ shape }) => shape.type.value === type)?.shape ?? {}
  const own = Object.entries(values).filter(([name]) => name in fields)
  return { type, ...Object.fromEntries(own) } as BoardCommand
}

const CHANGES: Partial<Settings>[] = [
  ...[{ votesEach: 1 }, { votesEach: 2 }, { votesEach: 5 }, { stacking: true }, { stacking: false }],
  ...[{ votesNamed: true }, { selfVotes: false }, { votesHidden: false }, { ladder: [60, 60, 60] }],
  ...[
    { romanVoteSeconds: 5 },
    { realThumbs: true },
    { earlyVoting: false },
    { topicsHidden: true },
    { authorsHidden: true },
  ],
]

function assigned(kind: string, ownerId: Id): { ownerId?: Id; due?: string } {
  return kind === 'action' ? { ownerId, due: '2026-12-01' } : {}
}

function among(map: ReadonlyMap<Id, unknown>, pick: number): Id {
  return [...map.keys()][pick % (map.size + 1)] ?? 'nothing'
}
