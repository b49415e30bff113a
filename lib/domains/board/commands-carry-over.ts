import type { Claim } from '#domains/board/context/guest-cookie'
import { refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import { earlierTopicKey } from '#domains/board/rules/carry-over'
import { lockEarlierTopics, readTopicsToCarryOver, type TopicRef } from '#domains/board/store/carry-over'
import type { Identity } from '#domains/board/store/identities'
import type { Answer } from '#domains/board/store/read'
import { refuseNoSuchBoard } from '#domains/board/write/access-refusals'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { ok, type Result } from '#lib/result'

const emptyClaim: Claim = { sessionId: null, guest: null }

type Author = { id: Id; name: string; nameHidden: boolean }
type CarryOver = { eventId: Id; person: Author; from: TopicRef; going: boolean; id: Id; byRsvpLink?: boolean }

/**
 * Copies a member's own topic from an earlier board to this event's board. The caller must lock the Person row, then
 * the Event row, to keep the lock order (rule 1). A retry with the same `id` changes nothing.
 */
export async function carryOverTopicForMember(
  tx: Tx,
  { eventId, person, from, going, id, byRsvpLink = false }: CarryOver,
): Promise<Result<Answer>> {
  const command: BoardCommand = { id, type: 'carry-in', fromBoardId: from.boardId, fromTopicId: from.topicId }
  const { id: personId, name, nameHidden } = person
  const who: Identity = { personId, name, nameHidden, organizer: false, moderator: false, going, byRsvpLink }
  const done = await runCommandsOnLockedBoard(tx, eventId, [id], async (batch) => {
    const sources = await lockEarlierTopics(tx, eventId, [from])
    if (sources.get(earlierTopicKey(from))?.personId !== person.id) return refuse('not-yours')
    batch.setSources(sources)
    return batch.command(command, who, emptyClaim)
  })
  return done ?? refuseNoSuchBoard()
}

/** Drops a person's undiscussed topic on an earlier board, unless someone has carried it over. Idempotent. */
export async function dropTopicForMember(
  tx: Tx,
  { eventId, personId, from }: { eventId: Id; personId: Id; from: TopicRef },
): Promise<Result<null>> {
  const done = await runCommandsOnLockedBoard(tx, from.boardId, [], async (batch): Promise<Result<null>> => {
    const topic = batch.board.topics.get(from.topicId)
    const author = batch.board.participants.get(topic?.authorId ?? '')
    if (!author || author.personId !== personId) return refuse('not-yours')
    if (topic?.dropped) return ok(null)
    await lockEarlierTopics(tx, eventId, [from])
    const waiting = await readTopicsToCarryOver(tx, eventId, { authorId: personId })
    if (!waiting.some(({ topicId }) => topicId === from.topicId)) return refuse('taken-already')
    const id = newId()
    const command = { type: 'let-go' as const, id, topicId: from.topicId, participantId: author.id }
    const result = batch.system(command, commandHashOf(command), null)
    return result.ok ? ok(null) : result
  })
  return done ?? refuse('no-such-earlier-topic')
}
