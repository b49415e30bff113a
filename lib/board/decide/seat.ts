import type { BoardEvent } from '#lib/board/model/board-events'
import { rowsOfAuthor } from '#lib/board/model/immutable-maps'
import { type RefusalCode, refuse } from '#lib/board/model/refusals'
import { type Board, findParticipantByPersonId, type Id, type Instant, type Participant } from '#lib/board/model/state'
import { tookPart } from '#lib/board/rules/policy'
import { seatNeedsSignIn, writtenKeys } from '#lib/board/rules/seat'
import { ok, type Result } from '#lib/result'
import { type AdmitSeatCommand, checkAdmission, joinedEventsOf, markBoardOpened } from './people.ts'

/** Admits a new browser as the participant of its seat, and adds that participant if the board has none yet. */
export function admitSeat(board: Board, command: AdmitSeatCommand, at: Instant): Result<BoardEvent[]> {
  const { participantId, typedName, guestId, browser } = command
  const here = findParticipantByPersonId(board, command.personId)
  const refused = checkAdmitSeat(board, here, command)
  if (refused) return refuse(refused)

  const events = here ? markBoardOpened(board, participantId, at) : joinedEventsOf(command, at)

  const isNameHidden = here?.hidden ?? command.hidden
  if (typedName !== command.name && !isNameHidden)
    events.push({ type: 'guest-renamed', participantId, name: typedName, at })

  if (guestId) events.push({ type: 'written-in', participantId, keys: keysWrittenBy(board, guestId), browser, at })
  return ok(events)
}

function checkAdmitSeat(board: Board, here: Participant | undefined, command: AdmitSeatCommand): RefusalCode | null {
  const { participantId, seat, guestId, welcome: { checkedIn = false, code } = {} } = command
  if (here && here.removedAt !== null) return 'removed-from-board'
  if (!here && board.participants.has(participantId)) return 'id-taken'
  if (seatNeedsSignIn(board, here, seat)) return 'sign-in-needed'
  if (board.stage === 'closed' && !tookPart({ checkedIn, participant: here ?? null })) return 'board-closed'

  // A browser with a guest was admitted before. Any other is checked as a guest is on an open board, so that a forwarded
  // link doesn't open a restricted one.
  return guestId ? null : checkAdmission({ ...board, stage: 'running' }, true, code ? { code } : {})
}

function keysWrittenBy({ topics, lines }: Board, guestId: Id): string[] {
  const texts = [...rowsOfAuthor(topics, guestId), ...rowsOfAuthor(lines, guestId)]
  const introduced = [...topics.values()].filter(({ introducerId }) => introducerId === guestId)
  return [...texts.map(({ id }) => id), ...introduced.map(({ id }) => writtenKeys.intro(id))]
}

/**
 * Records which browser wrote what these events add or change.
 * @param browser - null if the sender has no seat; a seat's browser then loses what they overwrite
 */
export function recordWritingBrowser(
  participant: Participant | undefined,
  browser: string | null,
  events: readonly BoardEvent[],
  at: Instant,
): BoardEvent[] {
  if (!participant) return []

  const written = events.flatMap((event) => writtenKeyOf(event) ?? [])
  const keys = written.filter((key) => (participant.writtenIn[key] ?? null) !== browser)
  return keys.length > 0 ? [{ type: 'written-in', participantId: participant.id, keys, browser, at }] : []
}

function writtenKeyOf(event: BoardEvent): string | null {
  switch (event.type) {
    case 'topic-proposed':
    case 'topic-edited':
      return event.topicId
    case 'line-added':
    case 'line-edited':
      return event.lineId
    case 'intro-offered':
      return writtenKeys.intro(event.topicId)
    case 'rated':
      return writtenKeys.rating
    case 'deputy-set':
      return writtenKeys.takeOver
    default:
      return null
  }
}
