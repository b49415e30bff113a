import { refuse } from '#domains/board/model/refusals'
import type { LeftOverChange } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import { countCarriedOverCopies } from '#domains/board/rules/carry-over'
import {
  lockEarlierTopics,
  readEventForLeftOvers,
  readHashOfLastDrop,
  readTopicsToCarryOver,
  type TopicRef,
} from '#domains/board/store/carry-over'
import { refuseIfCanceledOrDraft, refuseNoSuchBoard } from '#domains/board/write/access-refusals'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { maySeeEvent, maySeeGuests } from '#domains/events/policy'
import { lockEvent } from '#domains/events/store'
import { lockPerson } from '#domains/people/person/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { type Actor, isOrganizer, type Member } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { type Tx, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { ok, type Result } from '#lib/result'

/** Brings up or drops a topic that an event is offered, or undoes one's own drop. For its moderators. Idempotent. */
export async function changeLeftOverTopic(actor: Actor, eventId: Id, change: LeftOverChange): Promise<Result<null>> {
  const from = { boardId: change.fromBoardId, topicId: change.fromTopicId }

  return transaction(async (tx) => {
    const event = await readEventForLeftOvers(tx, eventId)
    if (!event || !maySeeEvent(actor, event)) return refuseNoSuchBoard()
    if (actor.kind !== 'member' || !maySeeGuests(actor, event)) return refuse('not-moderator')
    // A drop also holds for later events, so it can be undone whatever became of this one.
    if (change.action === 'undo') return setDropped(tx, actor, eventId, from, false)

    const canceled = event.status === 'cancelled' && refuseIfCanceledOrDraft(event.status, null)
    if (canceled) return canceled
    if (event.boardIsClosed) return refuse('board-closed')

    if (change.action === 'bring') return bringUp(tx, actor, eventId, from)
    return setDropped(tx, actor, eventId, from, true)
  })
}

/** Sends the board's `carry-in`. It has no claim, so it doesn't count as coming to the meeting. */
async function bringUp(tx: Tx, actor: Member, eventId: Id, from: TopicRef): Promise<Result<null>> {
  const person = await lockPerson(tx, actor.id)
  if (!person) return refuse('not-moderator')
  await lockEvent(tx, eventId)
  const organizer = isOrganizer(actor)
  await createBoardIfMissing(tx, eventId, organizer)

  const { id: personId, name, nameHidden } = person
  const who = { personId, name, nameHidden, organizer, moderator: true, going: false }
  const command = { id: newId(), type: 'carry-in', fromBoardId: from.boardId, fromTopicId: from.topicId } as const
  const done = await runCommandsOnLockedBoard(tx, eventId, [], async (batch) => {
    if (countCarriedOverCopies(batch.board, from) > 0) return ok(null)

    batch.setSources(await lockEarlierTopics(tx, eventId, [from]))
    const result = batch.command(command, who, { sessionId: null, guest: null })
    return result.ok ? ok(null) : result
  })
  return done ?? refuseNoSuchBoard()
}

async function setDropped(tx: Tx, actor: Member, eventId: Id, from: TopicRef, dropped: boolean): Promise<Result<null>> {
  const { boardId, topicId } = from
  // The moderator may be no participant of the earlier board, so its log knows their drop by this hash.
  const hash = commandHashOf({ topicId, personId: actor.id })

  const done = await runCommandsOnLockedBoard(tx, boardId, [], async (batch): Promise<Result<null>> => {
    const isDropped = batch.board.topics.get(topicId)?.dropped === true
    if (isDropped && (await readHashOfLastDrop(tx, from)) !== hash) return refuse('dropped-by-another')

    if (!isDropped) {
      await lockEarlierTopics(tx, eventId, [from])
      const offered = await readTopicsToCarryOver(tx, eventId, { only: from })
      if (offered.length === 0) return refuse('no-such-earlier-topic')
    }
    if (isDropped === dropped) return ok(null)

    const result = batch.system({ type: 'set-dropped', id: newId(), topicId, dropped }, hash, null)
    if (!result.ok) return result

    const act = dropped ? 'topic-dropped' : 'topic-drop-undone'
    await recordAuditEntry(tx, actor, { act, subject: 'event', subjectId: boardId })
    return ok(null)
  })
  return done ?? refuse('no-such-earlier-topic')
}
