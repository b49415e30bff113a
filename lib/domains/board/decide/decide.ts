import { transferablePaperVotesOf } from '#domains/board/evolve/merge-topics'
import { withActionUndone } from '#domains/board/evolve/undo'
import type { BoardEvent } from '#domains/board/model/board-events'
import { type RefusalCode, refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import {
  type Board,
  hasRun,
  type Id,
  type Instant,
  type Participant,
  type Phase,
  stageAndPermissionsOfPhase,
  votesAreHidden,
} from '#domains/board/model/state'
import { runningTopicsOf, tableFieldOf, tableNumberOf } from '#domains/board/model/tables'
import {
  countVotes,
  hasVotesOnOpenTopics,
  introducerOf,
  nextPosition,
  openTopicIdsOf,
  topicsMergedInto,
} from '#domains/board/model/topic-order'
import { isRecordedInModeratorLog } from '#domains/board/rules/access'
import { editsOnlyTitle } from '#domains/board/rules/after-meeting'
import { checkCarryOver, checkUndoDuplicatesCarryOver, type Sources } from '#domains/board/rules/carry-over'
import { boardSizeOf, checkBoardCapacity } from '#domains/board/rules/limits'
import type { MeetingTimes } from '#domains/board/rules/meeting-time'
import { isLessPrivate, isOnlyActingModerator, isPrivate } from '#domains/board/rules/policy'
import { refusalOfCommand } from '#domains/board/rules/rules'
import { boardAsRsvpLinkKnowsIt, boardAsSeatKnowsIt } from '#domains/board/rules/seat'
import { checkEventAllowsStartOver } from '#domains/board/rules/start-over'
import { checkConflictWithVotes } from '#domains/board/rules/votes'
import { ok, type Result } from '#lib/result'
import {
  addTopicTakeaway,
  decideCarryOverTopic,
  dropOrCarryOverTopics,
  dropOwnTopic,
  removeTakeaway,
  setTakeaway,
} from './after-meeting.ts'
import { anonymizeParticipants, removeParticipant, removeTopic } from './anonymize-and-remove-people.ts'
import { markAttended } from './attendance.ts'
import { buildSituationForRuleChecks } from './build-rule-inputs.ts'
import { castVote } from './cast-vote.ts'
import { closeLeftOpenBoard } from './close-left-open.ts'
import {
  decideTimebox,
  decideTimerCommand,
  type EndingOptions,
  endTopics,
  topicStartedEventOf,
  withoutUnavailableNextTopic,
} from './discussion.ts'
import { checkNotesFollow, editLine, editTopic, type TakenLineIds } from './edits.ts'
import { evolveWithHiddenVotes, hideEarlyVoteCounts } from './hidden-votes.ts'
import { idsToLetIn, letIn, recordArrival, turnDown } from './let-in.ts'
import { checkUndoConflict, decideEndActingModerator, decideUndo, withModeratorLogEntry } from './moderator-log.ts'
import { decideMoveVotes } from './move-votes.ts'
import {
  type ActingModeratorFacts,
  checkBecomeActingModerator,
  joinParticipant,
  linkGuestToMember,
  markBoardOpened,
  renameParticipant,
  SYSTEM_COMMANDS,
  type SystemCommand,
  setTextOrNameHidden,
} from './people.ts'
import { admitSeat, recordWritingBrowser } from './seat.ts'

/**
 * The sender of a command: a participant or the site itself. The role is read while the board is locked. The optional
 * fields are read from the database only if the command needs them.
 * `office`: the ids of the participants who are organizers or moderators of the event.
 * `appointed`: the sender is an organizer or a moderator of the event. `started`: the event's start time has passed.
 */
export type BoardActor = ParticipantActor | { system: true }
type ParticipantActor = {
  id: Id
  moderator: boolean
  appointed?: boolean
  started?: boolean
  meeting?: MeetingTimes
  standIn?: ActingModeratorFacts
  sources?: Sources
  office?: ReadonlySet<Id>
  takenLineIds?: TakenLineIds | undefined
  /** The sender's browser, if they are known only by their seat. */
  seatBrowser?: string | null
  byRsvpLink?: boolean
  notesWithheld?: boolean
}

/**
 * Turns a command into events, or refuses it. The caller must read `board` while holding its row lock (rule 1), and
 * take `now` from the database's clock (rule 7). New events never have an earlier time than the board's last event.
 */
export function decide(
  board: Board,
  command: BoardCommand | SystemCommand,
  by: BoardActor,
  now: Instant,
): Result<BoardEvent[]> {
  const at = Math.max(now, board.lastAt)

  if (isSystemCommand(command)) return 'system' in by ? decideSystemCommand(board, command, at) : refuse('not-admitted')
  if ('system' in by) return refuse('not-admitted')

  return decideParticipantCommand(board, withoutUnavailableNextTopic(board, command), by, at)
}

function boardAsSenderKnowsIt(board: Board, { id, seatBrowser, byRsvpLink }: ParticipantActor): Board {
  if (seatBrowser) return boardAsSeatKnowsIt(board, id, seatBrowser)
  return byRsvpLink ? boardAsRsvpLinkKnowsIt(board, id) : board
}

function decideParticipantCommand(
  board: Board,
  command: BoardCommand,
  by: ParticipantActor,
  at: Instant,
): Result<BoardEvent[]> {
  const { seatBrowser = null } = by
  const known = boardAsSenderKnowsIt(board, by)

  const refused = refusalOfCommand(buildSituationForRuleChecks(known, by), command, at)
  if (refused) return refused

  const refusedByServer =
    checkConflictWithVotes(board, command) ??
    checkUndoConflict(board, command) ??
    checkServerOnlyRules(known, command, by, at)
  if (refusedByServer) return refuse(refusedByServer)

  const events = eventsOfAcceptedCommand(known, command, by, at)
  const [notFollowed] = events.flatMap((event) => checkNotesFollow(board, event, by.takenLineIds) ?? [])
  if (notFollowed) return refuse(notFollowed)

  const exceedsRole =
    isOnlyActingModerator(known, by.id) &&
    !by.appointed &&
    checkActingModeratorLimits(board, events.reduce(evolveWithHiddenVotes, board), command, by.id)
  if (exceedsRole) return refuse(exceedsRole)

  // Logged even for a moderator's own topic, or the missing entry would reveal who wrote an anonymous one.
  if (command.type === 'edit-topic' && by.moderator && editsOnlyTitle(command, board.topics.get(command.topicId)))
    return ok(withModeratorLogEntry(board, command, by.id, events, at))

  const written = recordWritingBrowser(board.participants.get(by.id), seatBrowser, events, at)
  // `remove-line` is logged only if a moderator removes someone else's note, not if authors remove their own.
  const removesOthers = command.type === 'remove-line' && events.some(({ type }) => type === 'line-taken')
  if (isRecordedInModeratorLog(command) || removesOthers)
    return ok([...withModeratorLogEntry(board, command, by.id, events, at), ...written])
  return ok([...events, ...written])
}

/**
 * Refuses changes that an acting moderator may not make, such as making the board less private. It compares the board
 * before and after the change, so that an undo can't bypass the check.
 */
function checkActingModeratorLimits(
  before: Board,
  after: Board,
  command: BoardCommand,
  deputyId: Id,
): RefusalCode | null {
  if (isLessPrivate(before.settings, after.settings)) return 'stays-private'

  if (command.type === 'undo' && before.acts.get(command.actId)?.by === deputyId) return null
  if (before.stage === 'closed' && after.stage !== 'closed') return 'not-for-deputies'

  if (!isPrivate(before.settings)) return null
  const isBack = ({ id, removedAt }: Participant) =>
    removedAt !== null && after.participants.get(id)?.removedAt === null
  return (before.locked && !after.locked) || [...before.participants.values()].some(isBack) ? 'stays-private' : null
}

function checkServerOnlyRules(
  board: Board,
  command: BoardCommand,
  { id, standIn, sources = new Map(), office, meeting }: ParticipantActor,
  at: Instant,
): RefusalCode | null {
  switch (command.type) {
    case 'take-over':
      return checkBecomeActingModerator(standIn ?? { going: false, awayMs: null }, board, id, at)
    case 'start-over':
      return checkEventAllowsStartOver(meeting, at)
    case 'let-in':
      return idsToLetIn(board, command).length > 0 ? null : 'turned-down'
    case 'remove-participant':
      return isOnlyActingModerator(board, id) && office?.has(command.participantId) ? 'not-for-deputies' : null
    // A hidden name can't be changed. The notes editor needs that name to warn if it appears in the notes.
    case 'change-name':
      return id !== null && board.participants.get(id)?.hidden ? 'name-hidden' : null
    case 'carry-in':
      return checkCarryOver(board, { boardId: command.fromBoardId, topicId: command.fromTopicId }, sources)
    case 'undo':
      return checkUndoDuplicatesCarryOver(board, withActionUndone(board, command.actId, true), sources)
    default:
      return null
  }
}

/** Applies the events of an accepted command. The version increases by one, even without events. */
export function applyEvents(board: Board, events: readonly BoardEvent[], now: Instant): Board {
  const next = events.reduce(evolveWithHiddenVotes, board)
  return { ...next, version: board.version + 1, lastAt: Math.max(board.lastAt, now) }
}

function isSystemCommand(command: BoardCommand | SystemCommand): command is SystemCommand {
  return Object.hasOwn(SYSTEM_COMMANDS, command.type)
}

function decideSystemCommand(board: Board, command: SystemCommand, at: Instant): Result<BoardEvent[]> {
  switch (command.type) {
    case 'time-up':
    case 'round-up':
    case 'outcome-due':
      return decideTimerCommand(board, command, at)
    case 'join':
      return joinParticipant(board, command, at)
    case 'admit-seat':
      return admitSeat(board, command, at)
    case 'attend':
      return ok(markAttended(board, command.participantId, command.occasion, at))
    case 'list':
      return ok(markBoardOpened(board, command.participantId, at))
    case 'arrive':
      return ok(recordArrival(board, command.participantId, command.arrival, at))
    case 'moderator-back':
      return decideEndActingModerator(board, command, at)
    case 'meeting-started':
      return ok(hideEarlyVoteCounts(board, at))
    case 'auto-close':
    case 'close-for-notes':
      return closeLeftOpenBoard(board, command, setPhase(board, { phase: 'closed' }, at), at)
    case 'clear-attendance':
      return command.participantId
        ? ok([{ type: 'attendance-taken-back', participantId: command.participantId, at }])
        : ok([{ type: 'attendance-cleared', at }])
    case 'note-cancellation':
      return ok([
        { type: 'cancellation-noted', participantId: command.participantId, hadCanceled: command.hadCanceled, at },
      ])
    case 'move-votes':
      return decideMoveVotes(board, command, at)
    case 'claim-guest':
      return linkGuestToMember(board, command, at)
    case 'forget':
      return ok(anonymizeParticipants(board, command.participantIds, command.words, command.copies ?? [], at))
    case 'import-topic':
      return importTopic(board, command, at)
    case 'let-go':
      return dropOwnTopic(board, command, at)
    case 'set-dropped':
      return ok(dropOrCarryOverTopics(board, command.topicId, command.dropped, at))
    case 'set-privacy':
      return ok([{ type: 'settings-changed', settings: command.settings, at }])
    case 'hide-name':
    case 'restore-name':
      return ok(setTextOrNameHidden(board, 'person', command.participantId, command.type === 'hide-name', at))
    case 'rename':
      return ok(renameParticipant(board, command.participantId, command.name, at))
    default:
      return command satisfies never
  }
}

function eventsOfAcceptedCommand(board: Board, command: BoardCommand, by: ParticipantActor, at: Instant): BoardEvent[] {
  const { id: participantId } = by
  if ('timeboxId' in command) return decideTimebox(board, command, participantId, at)
  switch (command.type) {
    case 'propose': {
      const { title, details, anonymous } = command
      const position = nextPosition(board.topics)
      const fields = { topicId: command.id, authorId: participantId, position, title, details, at }
      return [{ type: 'topic-proposed', ...fields, ...(anonymous && { anonymous }) }]
    }
    case 'carry-in':
      return decideCarryOverTopic(board, command, by, at)
    case 'edit-topic':
      return editTopic(board, command, at)
    case 'withdraw-topic':
    case 'remove-topic':
      return removeTopic(board, command.topicId, command.type === 'withdraw-topic', at)
    case 'offer-intro':
      return [{ type: 'intro-offered', topicId: command.topicId, participantId, at }]
    case 'withdraw-intro':
      return withdrawOfferToIntroduce(board, command.topicId, at)
    case 'park-topic':
      return [{ type: 'topic-parked', topicId: command.topicId, at }]
    case 'unpark-topic':
      return requeueTopic(board, { type: 'topic-unparked', topicId: command.topicId, at })
    case 'return-topic':
      return requeueTopic(board, { type: 'topic-returned', topicId: command.topicId, at })
    case 'move-topic':
      return [{ type: 'topic-moved', topicId: command.topicId, beforeId: command.beforeId, at }]
    case 'merge-topics': {
      const { topicId, intoId } = command
      const paperReleased =
        (board.topics.get(topicId)?.paperVotes ?? 0) - transferablePaperVotesOf(board, topicId, intoId)
      return [{ type: 'topics-merged', topicId, intoId, ...(paperReleased > 0 && { paperReleased }), at }]
    }
    case 'unmerge-topic':
      return requeueTopic(board, { type: 'topic-unmerged', topicId: command.topicId, whole: true, at })
    case 'drop-topic':
    case 'carry-topic':
      return dropOrCarryOverTopics(board, command.topicId, command.type === 'drop-topic', at)
    case 'rate':
      return [{ type: 'rated', participantId, value: command.value, at }]
    case 'set-takeaway':
      return setTakeaway(board, command, participantId, at)
    case 'remove-takeaway':
      return removeTakeaway(board, participantId, at)
    case 'add-topic-takeaway':
      return addTopicTakeaway(board, command, participantId, at)
    case 'change-name':
      return [{ type: 'guest-renamed', participantId, name: command.name, at }]

    case 'vote':
      return castVote(board, command.topicId, participantId, at)
    case 'unvote':
      return [{ type: 'unvoted', topicId: command.topicId, participantId, at }]
    case 'set-done':
      return [{ type: 'done-set', participantId, done: command.done, at }]
    case 'fresh-ballots':
      return [{ type: 'ballots-renewed', at }]
    case 'set-paper-voters':
      return [{ type: 'paper-voters-set', count: command.count, at }]
    case 'set-paper-votes':
      return [{ type: 'paper-votes-set', topicId: command.topicId, votes: command.votes, at }]

    case 'set-phase':
      return setPhase(board, command, at)
    case 'reopen':
      return [boardReopenedEventOf(board, by.started === true, at)]
    case 'start-over':
      return [{ type: 'started-over', at }]
    case 'start-clock': {
      const lengthMs = command.seconds * 1000
      return [{ type: 'clock-started', clock: { id: command.id, lengthMs, endsAt: at + lengthMs }, at }]
    }
    case 'stop-clock':
      return [{ type: 'clock-stopped', at }]
    case 'change-settings':
      return [{ type: 'settings-changed', settings: command.settings, at }]
    case 'lock-board':
    case 'unlock-board':
      return [{ type: command.type === 'lock-board' ? 'board-locked' : 'board-unlocked', at }]
    case 'take-over':
      return [{ type: 'deputy-set', deputyId: participantId, at }]
    case 'renew-code':
      return [{ type: 'code-renewed', at }]
    case 'undo':
      return decideUndo(board, command, participantId, at)

    case 'set-tables':
      return command.count === board.tableCount ? [] : [{ type: 'tables-set', count: command.count, at }]
    case 'name-table':
      return [{ type: 'table-named', number: command.table, name: command.name ?? '', at }]
    case 'sit':
      return [{ type: 'sat', participantId, table: command.table, at }]
    case 'start-topic':
      return [topicStartedEventOf(board, command, tableNumberOf(command), at)]
    case 'raise-hand':
      return [{ type: 'hand-raised', participantId: command.participantId, at }]
    case 'lower-hand':
      return [{ type: 'hand-lowered', participantId: command.participantId, at }]
    case 'call-on': {
      const table = tableFieldOf(board, tableNumberOf(board.topics.get(command.topicId)))
      return [{ type: 'floor-given', participantId: command.participantId, ...table, at }]
    }

    case 'add-line': {
      const { id: lineId, topicId, kind, text, ownerId, due } = command
      const line = { lineId, topicId, authorId: participantId, position: nextPosition(board.lines), kind, text }
      return [{ type: 'line-added', ...line, ...(ownerId && { ownerId }), ...(due && { due }), at }]
    }
    case 'edit-line':
      return editLine(board, command, at)
    case 'remove-line': {
      const mine = board.lines.get(command.lineId)?.authorId === participantId
      return [{ type: mine ? 'line-removed' : 'line-taken', lineId: command.lineId, at }]
    }

    case 'let-in':
      return letIn(board, idsToLetIn(board, command), at)
    case 'turn-down':
      return turnDown(board, command.participantIds, at)
    case 'remove-participant':
      return removeParticipant(board, command.participantId, command.words === true, at)
    case 'readmit-participant':
      return [{ type: 'participant-readmitted', participantId: command.participantId, at }]
    case 'make-moderator':
      return [{ type: 'moderator-made', participantId: command.participantId, at }]
    case 'end-moderator':
      return [{ type: 'moderator-ended', participantId: command.participantId, at }]
    case 'hide':
    case 'restore':
      return setTextOrNameHidden(board, command.what, command.targetId, command.type === 'hide', at)
    default:
      return command satisfies never
  }
}

/**
 * The event that reopens a board: in the discussion phase if the meeting has started and a topic has run, and
 * otherwise in the phase of collecting topics.
 */
function boardReopenedEventOf(board: Board, started: boolean, at: Instant): BoardEvent {
  const reopensInDiscussion =
    started && [...board.topics.values()].some((topic) => topic.discussedOrder !== null || hasRun(topic))
  const phase = reopensInDiscussion ? 'discussing' : 'collecting'
  return { type: 'phase-set', phase, ...stageAndPermissionsOfPhase(phase, 'before', board.settings), at }
}

/** Turns a timestamp into a seed for breaking ties that fits an SQL int. It only has to be unpredictable. */
const tieBreakSeedAt = (at: Instant) => at % 2_147_483_647

/**
 * The events that change the phase; none if the board is already in it. Leaving the discussion ends every running topic.
 * When voting ends, topics are sorted by votes and the moderator's order is discarded, unless no open topic has votes.
 */
function setPhase(board: Board, command: EndingOptions & { phase: Phase }, at: Instant): BoardEvent[] {
  const { phase } = command
  if (phase === board.phase) return []

  const ended = endTopics(board, runningTopicsOf(board), command, at)
  const switches = stageAndPermissionsOfPhase(phase, board.stage, board.settings)
  const lot = phase === 'discussing' ? { lot: tieBreakSeedAt(at) } : {}

  const after = { ...board, ...switches, phase }
  const wasOpen = board.phase === 'voting' || board.stage === 'before' || votesAreHidden(board)
  const voteIsOver = phase !== 'voting' && wasOpen && !votesAreHidden(after)
  const byVotes = voteIsOver && hasVotesOnOpenTopics(board) ? { byVotes: true as const } : {}

  return [...ended, { type: 'phase-set', phase, ...switches, ...lot, ...byVotes, at }]
}

/** Adds a topic imported from another tool, without an author. Its old votes become its `interest`. */
function importTopic(
  board: Board,
  { id, title, details, interest }: Extract<SystemCommand, { type: 'import-topic' }>,
  at: Instant,
): Result<BoardEvent[]> {
  const refused = board.stage === 'closed' ? 'board-closed' : checkBoardCapacity('topics', boardSizeOf(board), false)
  if (refused) return refuse(refused)

  const position = nextPosition(board.topics)
  return ok([
    { type: 'topic-proposed', topicId: id, authorId: id, anonymous: true, position, title, details, interest, at },
  ])
}

/** Withdraws the offer to introduce a topic, whether it was made for this topic or for one merged into it. */
function withdrawOfferToIntroduce(board: Board, topicId: Id, at: Instant): BoardEvent[] {
  const topics = [topicId, ...topicsMergedInto(board, topicId)].flatMap((id) => board.topics.get(id) ?? [])
  const [topic, ...merged] = topics
  const participantId = topic && introducerOf(board, topic, merged)
  return topics
    .filter(({ introducerId }) => introducerId === participantId)
    .map(({ id }) => ({ type: 'intro-withdrawn', topicId: id, at }))
}

/**
 * Puts a topic back into the queue. If the moderator has ordered the queue by hand during the discussion, the topic
 * goes before the first one with fewer votes.
 */
function requeueTopic(board: Board, event: BoardEvent & { topicId: Id }): BoardEvent[] {
  const after = evolveWithHiddenVotes(board, event)
  const { topicId, at } = event
  const others = openTopicIdsOf(after).filter((id) => id !== topicId)
  if (after.phase !== 'discussing' || others.every((id) => after.topics.get(id)?.rank === null)) return [event]

  const votes = countVotes(after)
  const votesOf = (id: Id) => votes.get(id)?.all ?? 0
  const beforeId = others.find((id) => votesOf(id) < votesOf(topicId))
  return beforeId === undefined ? [event] : [event, { type: 'topic-moved', topicId, beforeId, at }]
}
