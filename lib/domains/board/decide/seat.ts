import type { BoardEvent } from '#domains/board/model/board-events'
import { rowsOfAuthor } from '#domains/board/model/immutable-maps'
import { type RefusalCode, refuse } from '#domains/board/model/refusals'
import {
  type Board,
  findParticipantByPersonId,
  type Id,
  type Instant,
  type Participant,
} from '#domains/board/model/state'
import { tookPart } from '#domains/board/rules/policy'
import { seatNeedsSignIn, writtenKeys } from '#domains/board/rules/seat'
import { ok, type Result } from '#lib/result'
import { type AdmitSeatCommand, checkLockAndWhoCanJoin, joinedEventsOf, markBoardOpened } from './people.ts'

/** Admits a new browser as the participant of its seat, and adds that participant if the board has none yet. */
export function admitSeat(board: Board, command: AdmitSeatCommand, at: Instant): Result<BoardEvent[]> {
  const { participantId, typedName, guestId, browser } = command
  const here = findParticipantByPersonId(board, command.personId)
  const refused = checkAdmitSeat(board, here, command)
  if (refused) return refuse(refused)

  const events = here ? [] : joinedEventsOf(command, at)
  if (here && !command.unlisted) events.push(...markBoardOpened(board, participantId, at))

  const isNameHidden = here?.hidden ?? command.hidden
  if (typedName !== command.name && !isNameHidden)
    events.push({ type: 'guest-renamed', participantId, name: typedName, at })

  if (guestId)
    events.push({ type: 'written-in', participantId, keys: keysWrittenBy(board, guestId, here), browser, at })
  return ok(events)
}

function checkAdmitSeat(board: Board, here: Participant | undefined, command: AdmitSeatCommand): RefusalCode | null {
  const { participantId, seat, guestId, welcome: { checkedIn, code } = {} } = command
  if (here && here.removedAt !== null) return 'removed-from-board'
  if (!here && board.participants.has(participantId)) return 'id-taken'
  if (seatNeedsSignIn(board, here, seat)) return 'sign-in-needed'
  if (missedMeeting(board, here, checkedIn)) return 'board-closed'

  // A browser with a guest was admitted before. Any other is checked as a guest without an RSVP is, so that a forwarded
  // link doesn't open a restricted one.
  return guestId ? null : checkLockAndWhoCanJoin(board, { guest: true, ...(code && { code }) })
}

/** Whether the board has closed without the seat's guest. Those who took part can still join its closing round. */
export function missedMeeting({ stage }: Board, here: Participant | undefined, checkedIn = false): boolean {
  return stage === 'closed' && !tookPart({ checkedIn, participant: here ?? null })
}

/** What a guest brings into a merge. Their rating comes along only if the seat's participant has none. */
function keysWrittenBy({ topics, lines }: Board, guestId: Id, here: Participant | undefined): string[] {
  const texts = [...rowsOfAuthor(topics, guestId), ...rowsOfAuthor(lines, guestId)]
  const introduced = [...topics.values()].filter(({ introducerId }) => introducerId === guestId)
  const rating = here?.rating ? [] : [writtenKeys.rating]
  return [...rating, ...texts.map(({ id }) => id), ...introduced.map(({ id }) => writtenKeys.intro(id))]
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
