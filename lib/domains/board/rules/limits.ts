import { rowsOfAuthor } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import { findLine, findTopic } from '#domains/board/model/state'

type Amount = { topics: number; lines: number }

/** The size of a board: how many topics and lines it shows, and the length of all texts in UTF-16 units. */
export type BoardSize = Amount & { text: number }

/** The limits for a whole board, so that it stays readable and fast. */
export const BOARD_LIMITS: Amount = { topics: 1_000, lines: 5_000 }

/** The most guests on one board. Limited because every board page lists all participants. */
const MAX_GUESTS = 2_000

/** Guests can't add topics or notes beyond this size, so a flood of fake guests still leaves room for members. */
const BOARD_LIMITS_FOR_GUESTS: BoardSize = { topics: 500, lines: 2_500, text: 200_000 }

/** The most topics and notes that one member may add. Withdrawn topics count, removed notes do not. */
const MEMBER_LIMITS: Amount = { topics: 30, lines: 300 }
const GUEST_LIMITS: Amount = { topics: 10, lines: 100 }
const MODERATOR_LIMITS: Amount = { topics: 300, lines: 1_200 }

/** The limits for this participant: higher for moderators, who often write for others, and lower for guests. */
export function participantLimitsOf({ moderator, guest }: { moderator: boolean; guest: boolean }): Amount {
  if (moderator) return MODERATOR_LIMITS
  return guest ? GUEST_LIMITS : MEMBER_LIMITS
}

export function hasRoomForGuest({ participants }: Pick<Board, 'participants'>): boolean {
  if (participants.size < MAX_GUESTS) return true
  let guests = 0
  for (const { personId, removedAt } of participants.values()) if (personId === null && removedAt === null) guests += 1
  return guests < MAX_GUESTS
}

export function checkBoardCapacity(
  what: keyof Amount,
  shown: BoardSize,
  guest: boolean,
): 'board-full' | 'full-for-guests' | null {
  if (shown[what] >= BOARD_LIMITS[what]) return 'board-full'
  return guest && shown[what] >= BOARD_LIMITS_FOR_GUESTS[what] ? 'full-for-guests' : checkTextCapacity(shown, guest)
}

export function checkTextCapacity(shown: BoardSize, guest: boolean): 'full-for-guests' | null {
  return guest && shown.text >= BOARD_LIMITS_FOR_GUESTS.text ? 'full-for-guests' : null
}

export function remainingTopicQuotaOf(board: BoardWith<'topics'>, participantId: Id, moderator: boolean): number {
  const { topics } = participantLimitsOf({ moderator, guest: isGuest(board, participantId) })
  return Math.max(0, topics - rowsOfAuthor(board.topics, participantId).length)
}

/** How many lines this participant may still write. Lines on removed topics count, removed lines do not. */
export function remainingLineQuotaOf(board: BoardWith<'lines'>, participantId: Id, moderator: boolean): number {
  const { lines } = participantLimitsOf({ moderator, guest: isGuest(board, participantId) })
  return Math.max(0, lines - rowsOfAuthor(board.lines, participantId).length)
}

type BoardWith<K extends 'topics' | 'lines'> = Pick<Board, K | 'participants'>

function isGuest({ participants }: Pick<Board, 'participants'>, id: Id): boolean {
  return participants.get(id)?.personId === null
}

/** Measures the size of a board. Hidden texts count, removed ones do not. */
export function boardSizeOf(board: Pick<Board, 'topics' | 'lines'>): BoardSize {
  const shown = { topics: 0, lines: 0, text: 0 }
  for (const { id, title, details } of board.topics.values()) {
    if (!findTopic(board, id)) continue
    shown.topics += 1
    shown.text += title.length + details.length
  }
  for (const { id, text } of board.lines.values()) {
    if (!findLine(board, id)) continue
    shown.lines += 1
    shown.text += text.length
  }
  return shown
}

const removals = new WeakMap<Board['topics'], number>()

/** How many topics were withdrawn or removed. Cached per board state, since it is needed for every connected client. */
export function countRemovedTopics(topics: Board['topics']): number {
  const cached = removals.get(topics)
  if (cached !== undefined) return cached
  let count = 0
  for (const { status } of topics.values()) if (status === 'removed') count += 1
  removals.set(topics, count)
  return count
}
