import type { BoardEvent } from '#domains/board/model/board-events'
import { mapValues, withEntry, withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import {
  type Board,
  type Hideable,
  type Id,
  isLetInOrTurnDown,
  type Participant,
  stageAndPermissionsOfPhase,
  type Topic,
} from '#domains/board/model/state'
import { tableNumberOf, withTableState } from '#domains/board/model/tables'
import {
  applyDiscussionEvent,
  countMemberInsteadOfGuest,
  parkTopic,
  shortenCompleteThumbVotes,
  startTopic,
  withTopic,
} from './discussion.ts'
import { RESET_ON_LEAVING, withoutRolesAndVotes, withoutSpeakerAndDeputy } from './leaving-participants.ts'
import { mergeTopics, unmergeTopic } from './merge-topics.ts'
import { moveTopic } from './move-topic.ts'
import { moveGuestVotesInUndoData, removeRolesFromUndoData } from './participants-in-undo-data.ts'
import { returnTopic, takeBackStart } from './return-topic.ts'
import { startOver } from './start-over.ts'
import { moveParticipantToTable, setTables, withTableName } from './tables.ts'
import { appendLogEntry, markUndone, withActionUndone } from './undo.ts'
import {
  type Ballots,
  moveVotes,
  resetVotes,
  transferGuestVotesToMember,
  withoutSelfVotes,
  withVotesAdded,
} from './votes.ts'

/** Returns the board after one event, without validating the event. Leaves `version` and `lastAt` to `applyEvents`. */
export function evolve(board: Board, event: BoardEvent): Board {
  switch (event.type) {
    case 'acted':
      return appendLogEntry(board, event)
    case 'undone':
      return undoModeratorAction(board, event)

    case 'settings-changed': {
      const settings = { ...board.settings, ...event.settings }
      const early = board.stage === 'before' && board.phase === 'collecting'
      const voting = early ? stageAndPermissionsOfPhase('collecting', 'before', settings).voting : board.voting
      return { ...board, settings, voting }
    }
    case 'board-locked':
    case 'board-unlocked':
      return { ...board, locked: event.type === 'board-locked' }
    case 'deputy-set':
      return { ...board, deputy: event.deputyId === null ? null : { id: event.deputyId, at: event.at } }
    case 'code-renewed':
      return { ...board, codeNumber: board.codeNumber + 1 }
    case 'phase-set': {
      const { phase, stage, proposing, voting, at } = event
      const lot = event.lot ?? board.lot
      const closedAt = stage === 'closed' ? at : null
      const topics = event.byVotes ? withoutManualOrder(board.topics) : board.topics
      return resetDoneVotingAndTopicOrder(
        { ...board, phase, stage, proposing, voting, lot, closedAt, clock: null, topics },
        board.phase,
      )
    }
    case 'started-over':
      return startOver(board)
    case 'clock-started':
      return { ...board, clock: event.clock }
    case 'clock-stopped':
      return { ...board, clock: null }

    case 'topic-proposed': {
      const { topicId: id, position, authorId, title, details, at, anonymous = false, carried = null } = event
      const proposal = { id, position, authorId, anonymous, title, details, carried, proposedAt: at }
      const topic: Topic = { ...NEW_TOPIC, ...proposal, interest: event.interest ?? 0 }
      const next = { ...board, topics: withEntry(board.topics, id, topic) }
      // An `authorId` equal to the topic's id means no author: the topic was imported, or it is anonymous and its
      // author was deleted (store/anonymize.ts).
      return authorId === id ? withPlaceholderAuthor(next, topic) : next
    }
    case 'topic-edited': {
      const { topicId, title, details, takenBack = false } = event
      return withTopic(board, topicId, { title, details, takenBack })
    }
    case 'topic-removed':
      return withTopic(board, event.topicId, { status: 'removed' })
    case 'topic-dropped':
    case 'topic-carried':
      return withTopic(board, event.topicId, { dropped: event.type === 'topic-dropped' })
    case 'intro-offered':
      return withTopic(board, event.topicId, { introducerId: event.participantId })
    case 'intro-withdrawn':
      return withTopic(board, event.topicId, { introducerId: null })
    case 'topic-moved':
      return moveTopic(board, event.topicId, event.beforeId)
    case 'topics-merged':
      return mergeTopics(board, event)
    case 'topic-unmerged':
      return unmergeTopic(board, event.topicId, event.whole === true)
    case 'topic-parked':
      return parkTopic(board, event.topicId, event.at)
    case 'topic-returned':
      return returnTopic(board, event.topicId)
    case 'start-taken-back':
      return takeBackStart(board, event.topicId, event.at)
    case 'topic-unparked':
      return withTopic(board, event.topicId, { status: 'open' })

    case 'voted':
      return withVotesAdded(board, event.participantId, event.topicId, 1)
    case 'unvoted':
      return withVotesAdded(board, event.participantId, event.topicId, -1)
    case 'ballots-renewed':
      return resetVotes(board)
    case 'cancellation-noted':
      return withParticipant(board, event.participantId, { hadCanceled: event.hadCanceled })
    case 'votes-sealed':
      return { ...board, sealed: true }
    case 'paper-voters-set':
      return { ...board, paperVoters: event.count }
    case 'paper-votes-set':
      return withTopic(board, event.topicId, { paperVotes: event.votes })
    case 'done-set':
      return withParticipant(board, event.participantId, { done: event.done })

    case 'tables-set':
      return setTables(board, event.count)
    case 'table-named':
      return withTableName(board, event.number, event.name)
    case 'sat':
      return shortenCompleteThumbVotes(moveParticipantToTable(board, event.participantId, event.table), event.at)
    case 'topic-started':
      return startTopic(board, event)
    case 'round-opened':
    case 'thumb-raised':
    case 'round-closed':
    case 'outcome-held':
    case 'timebox-paused':
    case 'timebox-resumed':
    case 'timebox-extended':
    case 'topic-continued':
    case 'topic-finished':
      return applyDiscussionEvent(board, event)
    case 'hand-raised':
      return withParticipant(board, event.participantId, { handAt: event.at })
    case 'hand-lowered':
      return withParticipant(board, event.participantId, { handAt: null })
    case 'floor-given': {
      const spoke = (board.participants.get(event.participantId ?? '')?.spoke ?? 0) + 1
      const speaking = withTableState(board, tableNumberOf(event), { speakerId: event.participantId })
      return event.participantId ? withParticipant(speaking, event.participantId, { handAt: null, spoke }) : speaking
    }

    case 'line-added': {
      const { lineId: id, position, topicId, authorId, kind, text, ownerId = null, due = null } = event
      const line = { id, position, topicId, authorId, kind, text, hidden: false, removed: false, ownerId, due }
      return { ...board, lines: withEntry(board.lines, id, line) }
    }
    case 'line-edited': {
      const { lineId, kind, text, ownerId = null, due = null } = event
      return { ...board, lines: withFields(board.lines, lineId, { kind, text, ownerId, due }) }
    }
    case 'line-removed':
      return { ...board, lines: withoutEntry(board.lines, event.lineId) }
    case 'line-taken':
      return { ...board, lines: withFields(board.lines, event.lineId, { removed: true }) }

    case 'joined': {
      const { participantId: id, personId, name, at } = event
      const participant: Participant = { ...NEW_PARTICIPANT, id, personId, name, joinedAt: at, listed: !event.unlisted }
      return { ...board, participants: withEntry(board.participants, id, participant) }
    }
    case 'attended':
      return withParticipant(board, event.participantId, { attended: true })
    case 'attended-early':
      return withParticipant(board, event.participantId, { attendedEarly: true })
    case 'attendance-taken-back': {
      const deputy = board.deputy?.id === event.participantId ? null : board.deputy
      return withParticipant({ ...board, deputy }, event.participantId, NOT_ATTENDED)
    }
    case 'early-attendance-cleared':
      return {
        ...board,
        participants: mapValues(board.participants, (one) =>
          one.attendedEarly ? { ...one, attendedEarly: false, rating: null } : one,
        ),
      }
    case 'attendance-cleared':
      return {
        ...board,
        deputy: null,
        participants: mapValues(board.participants, (one) => ({ ...one, ...NOT_ATTENDED, ...NOT_LET_IN })),
      }
    case 'let-in':
      return withParticipant(board, event.participantId, { letIn: true })
    case 'turned-down':
      return withParticipant(board, event.participantId, { turnedDown: true })
    case 'belonging-noted':
      return withParticipant(board, event.participantId, { belonged: event.belongs })
    case 'listed':
      return withParticipant(board, event.participantId, { listed: true })
    case 'guest-renamed': {
      const hasBoardName = board.participants.get(event.participantId)?.personId !== null
      return withParticipant(board, event.participantId, { name: event.name, hasBoardName })
    }
    case 'written-in':
      return withWritingBrowser(board, event)
    case 'guest-claimed':
      return withParticipant(board, event.participantId, {
        personId: event.personId,
        name: event.name,
        votesMoved: false,
      })
    case 'votes-moved':
      return moveVotes(board, event.guestId, event.participantId)
    case 'guest-merged': {
      const { guestId, participantId, at } = event
      const merged = mergeGuestIntoMember(board, guestId, participantId, at)
      return shortenCompleteThumbVotes(countMemberInsteadOfGuest(merged, guestId, participantId), at)
    }
    case 'participant-removed': {
      const removed = withParticipant(board, event.participantId, { ...RESET_ON_LEAVING, removedAt: event.at })
      return shortenCompleteThumbVotes(withoutRolesAndVotes(removed, event.participantId), event.at)
    }
    case 'participant-readmitted':
      return withParticipant(board, event.participantId, { removedAt: null })
    case 'participant-forgotten': {
      const removedAt = board.participants.get(event.participantId)?.removedAt ?? event.at
      const nameless = { ...RESET_ON_LEAVING, personId: null, name: '', removedAt, table: null, writtenIn: {} }
      const theirs = [...board.topics.values()].filter(
        ({ anonymous, authorId }) => anonymous && authorId === event.participantId,
      )
      const apart = theirs.reduce(withPlaceholderAuthor, board)
      const left = withParticipant(withoutSpeakerAndDeputy(apart, event.participantId), event.participantId, nameless)
      const acts = removeRolesFromUndoData(left.acts, event.participantId)
      return shortenCompleteThumbVotes({ ...left, acts }, event.at)
    }
    case 'moderator-made':
    case 'moderator-ended':
      return withParticipant(board, event.participantId, { moderates: event.type === 'moderator-made' })
    case 'rated':
      return withParticipant(board, event.participantId, { rating: event.value })
    case 'hidden':
    case 'restored':
      return withItemHidden(board, event.what, event.targetId, event.type === 'hidden')
    default:
      return event satisfies never
  }
}

/** Undoes an action. Undoing a pause resumes the timebox now, so the paused time does not count. */
function undoModeratorAction(board: Board, event: Extract<BoardEvent, { type: 'undone' }>): Board {
  const { actId, by = null, endsAt, at, whole = false } = event
  if (endsAt === undefined) return withActionUndone(board, actId, whole, by)
  const table = tableNumberOf(board.acts.get(actId))
  return applyDiscussionEvent(markUndone(board, actId, by), { type: 'timebox-resumed', endsAt, table, at })
}

const NEW_TOPIC = {
  status: 'open',
  spentMs: 0,
  continued: 0,
  discussedOrder: null,
  discussedAt: null,
  hidden: false,
  takenBack: false,
  mergedInto: null,
  rank: null,
  interest: 0,
  paperVotes: 0,
  paperReleased: 0,
  dropped: false,
  introducerId: null,
  carried: null,
  table: null,
} as const

/**
 * Replaces an anonymous topic's author with a nameless placeholder that has the topic's id and timestamp. Each topic
 * gets its own, since a shared author or timestamp would link a deleted person's anonymous topics to their named ones.
 */
function withPlaceholderAuthor(board: Board, { id, proposedAt }: Topic): Board {
  const nobody: Participant = {
    ...NEW_PARTICIPANT,
    id,
    personId: null,
    name: '',
    joinedAt: proposedAt,
    removedAt: proposedAt,
  }
  return { ...withTopic(board, id, { authorId: id }), participants: withEntry(board.participants, id, nobody) }
}

const NOT_ATTENDED = { attended: false, attendedEarly: false, rating: null } as const
const NOT_LET_IN = { letIn: false, turnedDown: false } as const

const NEW_PARTICIPANT = {
  hasBoardName: false,
  votesMoved: false,
  hadCanceled: false,
  writtenIn: {},
  removedAt: null,
  hidden: false,
  moderates: false,
  attended: false,
  attendedEarly: false,
  ...NOT_LET_IN,
  belonged: false,
  listed: false,
  done: false,
  handAt: null,
  spoke: 0,
  rating: null,
  table: null,
} as const

/** When voting opens, clears every participant's "done voting" mark and the moderator's manual topic order. */
function resetDoneVotingAndTopicOrder(board: Board, before: Board['phase']): Board {
  if (board.phase !== 'voting' || before === 'voting') return board
  const participants = mapValues(board.participants, (row) => (row.done ? { ...row, done: false } : row))
  return { ...board, participants, topics: withoutManualOrder(board.topics) }
}

function withoutManualOrder(topics: Board['topics']): Board['topics'] {
  return mapValues(topics, (row) => (row.rank === null ? row : { ...row, rank: null }))
}

function withWritingBrowser(board: Board, event: Extract<BoardEvent, { type: 'written-in' }>): Board {
  const writtenIn = { ...board.participants.get(event.participantId)?.writtenIn }
  for (const key of event.keys) {
    if (event.browser) writtenIn[key] = event.browser
    else delete writtenIn[key]
  }
  return withParticipant(board, event.participantId, { writtenIn })
}

function withItemHidden(board: Board, what: Hideable, id: Id, hidden: boolean): Board {
  if (what === 'topic') return withTopic(board, id, { hidden })
  if (what === 'person') return withParticipant(board, id, { hidden })
  return { ...board, lines: withFields(board.lines, id, { hidden }) }
}

/**
 * Merges a guest into the member that they signed in as. A member without a rating gets the guest's rating. A person
 * has only one ballot, so the guest's ballot moves only to a member who is on the board and has none. On a closed board
 * the result is final, so if guest and member each have a ballot, both ballots stay.
 */
function mergeGuestIntoMember(board: Board, guestId: Id, memberId: Id, at: number): Board {
  const memberIsHere = board.participants.get(memberId)?.removedAt === null
  const isFinal = board.stage === 'closed'
  const takesBallot = memberIsHere && !board.ballots.has(memberId)
  const gone = withParticipant(board, guestId, {
    ...RESET_ON_LEAVING,
    name: '',
    ...NOT_ATTENDED,
    removedAt: at,
  })
  const rating = board.participants.get(memberId)?.rating ?? board.participants.get(guestId)?.rating ?? null
  const either = (field: 'attended' | 'attendedEarly' | 'letIn' | 'turnedDown' | 'listed') =>
    [memberId, guestId].some((id) => board.participants.get(id)?.[field])
  const both = withParticipant(gone, memberId, {
    rating,
    attended: either('attended'),
    attendedEarly: either('attendedEarly'),
    letIn: either('letIn'),
    turnedDown: either('turnedDown'),
    listed: either('listed'),
  })
  const joined = isFinal && !takesBallot ? withoutSpeakerAndDeputy(both, guestId) : withoutRolesAndVotes(both, guestId)
  const table = board.participants.get(guestId)?.table
  const left = table && memberIsHere ? moveParticipantToTable(joined, memberId, table) : joined
  const voting: Ballots = takesBallot ? transferGuestVotesToMember(left, board, guestId, memberId) : left
  const acts = replaceIdInLetInEntries(removeRolesFromUndoData(left.acts, guestId), guestId, memberId)
  const one = {
    ...left,
    ...voting,
    topics: replaceParticipantId(left.topics, ['authorId', 'introducerId'], guestId, memberId),
    lines: replaceParticipantId(left.lines, ['authorId', 'ownerId'], guestId, memberId),
    acts: moveGuestVotesInUndoData(acts, guestId, takesBallot ? memberId : null),
  }
  return isFinal ? one : { ...one, ballots: withoutSelfVotes(one, memberId) }
}

/** A merged guest loses their name, and the log must still say who let whom in. */
function replaceIdInLetInEntries(acts: Board['acts'], from: Id, to: Id): Board['acts'] {
  const replaced = (id: Id) => (id === from ? to : id)
  return mapValues(acts, (act) =>
    isLetInOrTurnDown(act) ? { ...act, by: act.by && replaced(act.by), others: act.others.map(replaced) } : act,
  )
}

function replaceParticipantId<T>(
  rows: ReadonlyMap<Id, T>,
  fields: readonly (keyof T)[],
  from: Id,
  to: Id,
): ReadonlyMap<Id, T> {
  return mapValues(rows, (row) => {
    const theirs = fields.filter((field) => row[field] === from)
    return theirs.length === 0 ? row : { ...row, ...Object.fromEntries(theirs.map((field) => [field, to])) }
  })
}

function withParticipant(board: Board, participantId: Id, change: Partial<Participant>): Board {
  return { ...board, participants: withFields(board.participants, participantId, change) }
}
