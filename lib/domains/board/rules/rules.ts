import { type RefusalCode, refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Hideable, Id, Instant } from '#domains/board/model/state'
import { fail, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { accessTo } from './access.ts'
import {
  checkAddTopicTakeaway,
  checkChangeOwnTakeaway,
  checkDropOrCarryOverTopic,
  checkRateMeeting,
  checkRemoveLineAfterClosing,
  checkRoomForLine,
  checkSetTakeaway,
  checkTakesNotes,
  editsOnlyTitle,
  isUndiscussedTopic,
} from './after-meeting.ts'
import { isKeptForNotes, isUntouched } from './going-back.ts'
import { checkBoardCapacity, checkTextCapacity } from './limits.ts'
import { checkWritesNote } from './onlookers.ts'
import {
  checkCallOnSpeaker,
  checkLetInOrTurnDown,
  checkMakeModerator,
  checkRaiseOrLowerHand,
  checkRemoveParticipant,
  checkRevokeModeratorRole,
} from './people.ts'
import type { Situation } from './rule-input-types.ts'
import { hasSomethingToStartOver, isFromBeforeStartOver } from './start-over.ts'
import { checkChooseTable, checkControlsTable, checkSetTables, findTableDiscussingTopic } from './tables.ts'
import { checkNotHidden, checkStartTopic, checkTimeboxCommand } from './timebox.ts'
import {
  checkMerge,
  checkParkTopic,
  checkTopicOpen,
  checkUnmerge,
  checkUnparkTopic,
  checkUnvote,
  checkVote,
} from './votes.ts'

/** Why this command is refused now, or null. Server and browser use the same function. `now` is the server's time. */
export function refusalOfCommand(situation: Situation, command: BoardCommand, now: Instant): Result<never> | null {
  const code =
    checkAccess(situation, command.type) ??
    checkNotFromRehearsal(situation, command) ??
    checkWritesNote(situation, command) ??
    checkCommandRule(situation, command, now)
  if (code === 'topic-elsewhere' && command.type === 'start-topic')
    return fail(
      'conflict',
      code,
      t('Table {table} is already discussing the topic you chose.', {
        table: findTableDiscussingTopic(situation, command.topicId),
      }),
    )
  return code === null ? null : refuse(code)
}

function checkAccess(situation: Situation, type: BoardCommand['type']): RefusalCode | null {
  const { by, closed, anytime } = accessTo(type)
  if (anytime && situation.moderator) return null
  if (situation.stage === 'closed' && !closed) return 'board-closed'
  if (!situation.me) return 'not-admitted'
  const { moderator, removed } = situation.me
  // A moderator who was removed from the board can still send moderator commands.
  if (moderator && by !== 'participants') return null
  if (removed) return 'removed-from-board'
  if (by === 'table') return checkControlsTable(situation, situation.me.table ?? 1)
  return by === 'moderators' ? 'not-moderator' : null
}

function checkNotFromRehearsal({ progress }: Situation, command: BoardCommand): RefusalCode | null {
  return 'startOverId' in command && isFromBeforeStartOver(command, progress().acts) ? 'started-over' : null
}

function checkCommandRule(situation: Situation, command: BoardCommand, now: Instant): RefusalCode | null {
  if ('timeboxId' in command) return checkTimeboxCommand(situation, command, now)
  switch (command.type) {
    case 'propose':
    case 'carry-in':
      return checkPropose(situation)
    case 'edit-topic':
      return checkEditTopic(situation, command)
    case 'withdraw-topic':
      return checkWithdrawTopic(situation, command.topicId)
    case 'remove-topic':
      return checkRemoveTopic(situation, command.topicId)
    case 'offer-intro':
      return checkOfferToIntroduce(situation, command.topicId)
    case 'withdraw-intro':
      return checkWithdrawOfferToIntroduce(situation, command.topicId)
    case 'park-topic':
      return checkParkTopic(situation, command.topicId)
    case 'unpark-topic':
      return checkUnparkTopic(situation, command.topicId)
    case 'return-topic':
      return checkReturnTopic(situation, command.topicId)
    case 'move-topic':
      return (
        checkTopicOpen(situation, command.topicId) ??
        (command.beforeId ? checkTopicOpen(situation, command.beforeId) : null)
      )
    case 'merge-topics':
      return checkMerge(situation, command.topicId, command.intoId)
    case 'unmerge-topic':
      return checkUnmerge(situation, command.topicId)
    case 'drop-topic':
    case 'carry-topic':
      return checkDropOrCarryOverTopic(situation, command.type === 'drop-topic', command.topicId)
    case 'rate':
      return checkRateMeeting(situation, now)
    case 'set-takeaway':
      return checkSetTakeaway(situation, now)
    case 'remove-takeaway':
      return checkChangeOwnTakeaway(situation)
    case 'add-topic-takeaway':
      return checkAddTopicTakeaway(situation, command.topicId, now)
    case 'change-name':
      return situation.me?.guest || situation.me?.hasBoardName ? null : 'guests-only'

    case 'vote':
      return checkVote(situation, command.topicId)
    case 'unvote':
      return checkUnvote(situation, command.topicId)
    case 'set-done':
    case 'set-paper-voters':
      return situation.voting ? null : 'not-voting'
    case 'set-paper-votes':
      return situation.voting ? checkTopicOpen(situation, command.topicId) : 'not-voting'

    case 'set-phase':
      return checkSetPhase(situation, command, now)
    case 'reopen':
      if (situation.me?.deputy) return 'not-for-deputies'
      return situation.stage === 'closed' ? null : 'not-closed'
    case 'start-over':
      return checkStartOver(situation)
    case 'start-clock':
      return situation.phase === 'collecting' || situation.phase === 'voting' ? null : 'not-choosing'
    case 'stop-clock':
      if (!situation.clock) return 'no-clock'
      return situation.clock.id === command.clockId ? null : 'moved-on'
    case 'lock-board':
    case 'unlock-board':
      return situation.locked === (command.type === 'lock-board') ? 'locked-already' : null
    case 'take-over':
      return situation.me?.moderator ? 'moderates-already' : null
    case 'undo':
      return checkUndo(situation, command.actId)

    case 'set-tables':
      return checkSetTables(situation, command.count)
    case 'name-table':
    case 'sit':
      return checkChooseTable(situation, command.table)
    case 'start-topic':
      return checkStartTopic(situation, command.topicId, command.table ?? 1)
    case 'raise-hand':
    case 'lower-hand':
      return checkRaiseOrLowerHand(situation, command)
    case 'call-on':
      return checkCallOnSpeaker(situation, command)

    case 'add-line':
      return checkAddLine(situation, command, now)
    case 'edit-line':
      return checkEditLine(situation, command, now)
    case 'remove-line':
      return checkRemoveLine(situation, command, now)

    case 'let-in':
    case 'turn-down':
      return checkLetInOrTurnDown(situation, command)
    case 'remove-participant':
      return checkRemoveParticipant(situation, command.participantId)
    case 'readmit-participant':
      return situation.removed(command.participantId) ? null : 'not-removed'
    case 'make-moderator':
      return checkMakeModerator(situation, command.participantId)
    case 'end-moderator':
      return checkRevokeModeratorRole(situation, command.participantId)
    case 'hide':
    case 'restore':
      return checkHideItem(situation, command.what, command.targetId)

    case 'fresh-ballots':
    case 'change-settings':
    case 'renew-code':
      return null
    default:
      return command satisfies never
  }
}

function checkHideItem({ topic, line, person }: Situation, what: Hideable, id: Id): RefusalCode | null {
  if (what === 'topic') return topic(id) ? null : 'no-such-topic'
  if (what === 'line') return line(id) ? null : 'no-such-line'
  return person(id) ? null : 'no-such-participant'
}

function checkPropose({ proposing, me, shown }: Situation): RefusalCode | null {
  if (!proposing) return 'not-proposing'
  if ((me?.topicsLeft ?? 0) <= 0) return 'too-many-topics'
  return checkBoardCapacity('topics', shown, me?.guest === true)
}

type LineCommand<T> = Extract<BoardCommand, { type: T }>

function checkAddLine(situation: Situation, command: LineCommand<'add-line'>, now: Instant): RefusalCode | null {
  const tooLate = checkTakesNotes(situation, now)
  if (tooLate) return tooLate
  if (!situation.topic(command.topicId)) return 'no-such-topic'

  return checkAssignee(situation, command.ownerId) ?? checkRoomForLine(situation)
}

function checkAssignee({ person }: Situation, ownerId: Id | null | undefined): RefusalCode | null {
  return ownerId && !person(ownerId) ? 'no-such-participant' : null
}

function checkOwnUndiscussedTopic(situation: Situation, topicId: Id): RefusalCode | null {
  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  if (!topic.mine) return 'not-yours'
  return isUndiscussedTopic(topic) ? null : 'topic-not-open'
}

function checkWithdrawTopic(situation: Situation, topicId: Id): RefusalCode | null {
  const refused = checkOwnUndiscussedTopic(situation, topicId)
  if (refused) return refused

  return isKeptForNotes(situation.progress(), topicId, situation.me?.id) ? 'has-notes' : null
}

function checkReturnTopic(situation: Situation, topicId: Id): RefusalCode | null {
  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  return topic.status === 'discussed' ? null : 'not-finished'
}

type EditTopic = Extract<BoardCommand, { type: 'edit-topic' }>

function checkEditTopic(situation: Situation, command: EditTopic): RefusalCode | null {
  const topic = situation.topic(command.topicId)
  const refused = editsOnlyTitle(command, topic)
    ? checkRewordTopic(situation, command)
    : (checkOwnUndiscussedTopic(situation, command.topicId) ?? checkNotHidden(topic))
  return refused ?? checkTextCapacity(situation.shown, situation.me?.guest === true)
}

/** The topic keeps its details, so a command without `onlyTitle` must repeat them or leave them out. */
function checkRewordTopic(situation: Situation, { topicId, details, onlyTitle }: EditTopic): RefusalCode | null {
  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  if (!topic.mine && !situation.me?.moderator) return 'not-yours'
  if (topic.status === 'merged') return 'topic-not-open'

  const keepsDetails = onlyTitle || !details || details === topic.details
  return checkNotHidden(topic) ?? (keepsDetails ? null : 'topic-not-open')
}

function checkRemoveTopic(situation: Situation, topicId: Id): RefusalCode | null {
  if (!situation.topic(topicId)) return 'no-such-topic'
  return findTableDiscussingTopic(situation, topicId) ? 'topic-in-progress' : null
}

function checkSetPhase(
  situation: Situation,
  { phase, from, finishTopicId, keepUntouched }: Extract<BoardCommand, { type: 'set-phase' }>,
  now: Instant,
): RefusalCode | null {
  // Refuses if the phase has changed since the sender saw it (`from`), unless it is already the requested one.
  if (phase !== situation.phase && from !== undefined && from !== situation.phase) return 'moved-on'

  const goesBack = phase === 'collecting' || phase === 'voting'
  const running = situation.tables.find(({ current }) => current)?.current
  if (!goesBack || !running) return null
  if (finishTopicId && situation.tables.length === 1) return finishTopicId === running.topicId ? null : 'moved-on'

  const progress = situation.progress()
  const returnsAll = keepUntouched && progress.running.every(({ topicId }) => isUntouched(progress, topicId, now))
  return returnsAll ? null : 'topic-in-progress'
}

function checkStartOver({ me, phase, progress }: Situation): RefusalCode | null {
  if (me?.deputy) return 'not-for-deputies'
  return hasSomethingToStartOver(phase, progress()) ? null : 'nothing-to-start-over'
}

function checkUndo(situation: Situation, actId: Id): RefusalCode | null {
  const { tables, lastAct, stage, me } = situation
  const table = tables.findIndex(({ undoable }) => undoable === actId) + 1
  if (table) return checkControlsTable(situation, table)
  if (lastAct === actId) return me?.moderator ? null : 'not-moderator'
  return stage === 'closed' ? 'board-closed' : 'not-the-last-act'
}

function checkEditLine(situation: Situation, command: LineCommand<'edit-line'>, now: Instant): RefusalCode | null {
  return checkTakesNotes(situation, now) ?? checkChangeLine(situation, command)
}

function checkRemoveLine(situation: Situation, command: LineCommand<'remove-line'>, now: Instant): RefusalCode | null {
  if (situation.stage === 'closed') return checkRemoveLineAfterClosing(situation, situation.line(command.lineId), now)

  return checkChangeLine(situation, command)
}

function checkChangeLine(situation: Situation, command: LineCommand<'edit-line' | 'remove-line'>): RefusalCode | null {
  const line = situation.line(command.lineId)
  if (!line || line.closing) return 'no-such-line'
  const mayRemove = command.type === 'remove-line' && situation.me?.moderator === true
  if (!line.mine && !mayRemove) return 'not-yours'
  if (command.type === 'remove-line') return null
  const refused = checkNotHidden(line) ?? checkAssignee(situation, command.ownerId)
  return refused ?? checkTextCapacity(situation.shown, situation.me?.guest === true)
}

function checkOfferToIntroduce(situation: Situation, topicId: Id): RefusalCode | null {
  const closed = checkTopicOpen(situation, topicId)
  if (closed) return closed
  const topic = situation.topic(topicId)
  // No other participant can read a secret topic yet, so whoever offered to introduce it would be exposed as its
  // author.
  if (topic?.secret) return 'not-readable-yet'
  return topic?.introducerId ? 'introduced-already' : checkNotHidden(topic)
}

/** Moderators may withdraw anyone's offer. */
function checkWithdrawOfferToIntroduce(situation: Situation, topicId: Id): RefusalCode | null {
  const closed = checkTopicOpen(situation, topicId)
  if (closed) return closed
  const introducerId = situation.topic(topicId)?.introducerId
  if (!introducerId) return 'not-introduced'
  return situation.person(introducerId)?.mine || situation.me?.moderator ? null : 'not-yours'
}
