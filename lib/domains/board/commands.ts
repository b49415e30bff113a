import { type Claim, senderKeyOf } from '#domains/board/context/guest-cookie'
import { findGuestToMerge } from '#domains/board/decide/people'
import { type BoardCommand, boardCommand, type ParticipantBody } from '#domains/board/model/schema'
import type { Board, Id } from '#domains/board/model/state'
import type { Identity } from '#domains/board/store/identities'
import { type Answer, readEventStatus } from '#domains/board/store/read'
import { refuseIfCanceledOrDraft, refuseNoSuchBoard, refuseNotJoined } from '#domains/board/write/access-refusals'
import { boardQueues } from '#domains/board/write/command-queue'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, type Tx } from '#lib/db/client'
import { parse } from '#lib/http/handler/parse-with-schema'
import { countBoardCommand } from '#lib/metrics/prometheus-metrics'
import { fail, type Result } from '#lib/result'

/**
 * Runs a participant's command and answers after the commit. The sender's rights are read under the board's lock. A
 * repeat with the same body gets the first answer; the same id with another body or sender is refused as `id-reused`.
 * The client may retry after `overloaded` or an exception: a command takes effect at most once.
 */
export async function runBoardCommand(
  claim: Claim,
  boardId: Id,
  sent: BoardCommand,
  from?: string,
): Promise<Result<Answer>> {
  if (senderKeyOf(claim) === null) return refuseVisitor(claim, boardId)

  const command = await withoutSecretLinks(db(), sent)
  return countBoardCommand(command.type, boardQueues().push(boardId, { type: 'command', claim, command, from }))
}

/** Refuses clients that have not joined or signed in before they reach the queue. */
async function refuseVisitor(claim: Claim, boardId: Id): Promise<Result<never>> {
  const status = await readEventStatus(db(), boardId)
  return status === null ? refuseNoSuchBoard() : (refuseIfCanceledOrDraft(status, null) ?? refuseNotJoined(claim))
}

/**
 * Adds the sender to a board as a participant. Repeating the request is safe. `browser` is the hash of the browser's
 * cookie, which lets a guest retry if the response was lost.
 */
export function joinBoard(
  claim: Claim,
  boardId: Id,
  body: ParticipantBody,
  browser: string | null,
): Promise<Result<Answer>> {
  if (body.again && senderKeyOf(claim) === null) return refuseVisitor(claim, boardId)

  return boardQueues().push(boardId, { type: 'join', claim, ...body, browser })
}

/**
 * Proposes a topic in a member's name, and adds them to the board if needed. The caller must hold the locks on the
 * Person and Event rows, taken in that order (rule 1). A refusal changes nothing, and neither does a retry with the
 * same `commandId`.
 */
export async function proposeTopicForMember(
  tx: Tx,
  proposal: {
    boardId: Id
    personId: Id
    name: string
    nameHidden: boolean
    /** Whether the member has a confirmed RSVP, which some boards require. */
    going: boolean
    byRsvpLink?: boolean
    title: string
    commandId: Id
  },
): Promise<Result<Answer>> {
  const { boardId, personId, name, nameHidden, going, byRsvpLink = false, commandId } = proposal
  const title = await withoutSecretLinks(tx, proposal.title)

  const command = parse(boardCommand, { id: commandId, type: 'propose', title })
  if (!command.ok) {
    const fields = { topic: command.failure.fields?.title ?? [] }
    return fail('invalid', 'invalid', command.failure.message, { fields })
  }

  const who: Identity = { personId, name, nameHidden, organizer: false, moderator: false, going, byRsvpLink }
  const emptyClaim: Claim = { sessionId: null, guest: null }
  const done = await runCommandsOnLockedBoard(tx, boardId, [commandId], (batch) =>
    batch.command(command.value, who, emptyClaim),
  )
  return done ?? refuseNoSuchBoard()
}

/** Until the meeting is over, merges a signed-in guest's participant into their account. Returns whether the board may have changed. */
export async function mergeSignedInGuest(
  claim: Claim,
  who: Identity | null,
  boardId: Id,
  board: Board,
): Promise<boolean> {
  if (!who || who.seat || board.stage === 'closed' || !findGuestToMerge(board, claim.guest, who.personId)) return false

  const claimed = await boardQueues().push(boardId, { type: 'claim', claim })
  return claimed.ok
}
