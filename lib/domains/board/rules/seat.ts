import { rowsOfAuthor, withEntry, withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import {
  type Board,
  findLine,
  type Id,
  isAuthorShown,
  type Line,
  type Participant,
  type Topic,
} from '#domains/board/model/state'

// What a browser may see and do with a seat: the link from a guest's email, without signing in. Links get forwarded, so
// such a browser must not learn more about the guest than other participants can, except for the ballot.

/** The keys of `Participant.writtenIn` besides the ids of topics and lines. */
export const writtenKeys = { rating: 'rating', takeOver: 'take-over', intro: (topicId: Id) => `intro:${topicId}` }

const someoneElse: Id = 'someone-else'

/**
 * The board as a seat's browser may know it. There the participant is a guest, and someone else wrote every text that
 * doesn't bear their name, unless this browser wrote it. The rules and the private view work on this board, so neither a
 * refusal nor a count can reveal an author. So Ana's link on a laptop can vote for the anonymous topic from her phone, even
 * if voting for your own topic is off. Never save it.
 */
export function boardAsSeatKnowsIt(board: Board, participantId: Id, browser: string): Board {
  const participant = board.participants.get(participantId)
  if (!participant) return board

  const wroteHere = (key: string) => participant.writtenIn[key] === browser
  const rating = wroteHere(writtenKeys.rating) ? participant.rating : null
  const guest: Participant = { ...participant, personId: null, moderates: false, rating }
  const { deputy } = board
  const tookOverElsewhere = deputy?.id === participantId && !wroteHere(writtenKeys.takeOver)

  const known: Board = {
    ...board,
    participants: withEntry(board.participants, participantId, guest),
    topics: withOnlyKnownAuthor(board.topics, participantId, (one) => topicBearsName(board, one) || wroteHere(one.id)),
    lines: withOnlyKnownAuthor(board.lines, participantId, (one) => lineBearsName(board, one) || wroteHere(one.id)),
    deputy: tookOverElsewhere ? { ...deputy, id: someoneElse } : deputy,
    ...(board.stage === 'closed' && { ballots: withoutEntry(board.ballots, participantId), merged: new Map() }),
  }
  return board.settings.chathamHouse ? withOnlyKnownIntroducer(known, guest, wroteHere) : known
}

/**
 * The board as the page of an RSVP link may know it, which can only add topics. Only topics with the guest's name count
 * toward their limit there, or a refusal would reveal how many anonymous ones they have. Never save it.
 */
export function boardAsRsvpLinkKnowsIt(board: Board, participantId: Id): Board {
  return { ...board, topics: withOnlyKnownAuthor(board.topics, participantId, (one) => topicBearsName(board, one)) }
}

/**
 * Whether a new browser must sign in, instead of joining with the seat.
 * @param participant - the seat's participant, if the board has one already
 */
export function seatNeedsSignIn(
  { settings, ballots }: Board,
  participant: Participant | undefined,
  seat: { hasRole: boolean; expired: boolean },
): boolean {
  if (seat.hasRole || seat.expired || participant?.moderates) return true

  // Proposing a topic also makes a participant, so that alone must not count: the refusal would reveal an author.
  const isUsed = participant !== undefined && (participant.listed || ballots.has(participant.id))
  return settings.chathamHouse && isUsed
}

function topicBearsName(board: Board, topic: Topic): boolean {
  return isAuthorShown(board, topic) && !topic.hidden && topic.status !== 'removed' && topic.status !== 'merged'
}

function lineBearsName(board: Board, line: Line): boolean {
  return !board.settings.chathamHouse && !line.hidden && findLine(board, line.id) !== undefined
}

/** Gives an author's rows to someone else, except the known ones. Returns the same map if all are known. */
function withOnlyKnownAuthor<Row extends Topic | Line>(
  rows: ReadonlyMap<Id, Row>,
  authorId: Id,
  isKnown: (row: Row) => boolean,
): ReadonlyMap<Id, Row> {
  const unknown = rowsOfAuthor(rows, authorId).filter((row) => !isKnown(row))
  if (unknown.length === 0) return rows

  return new Map([...rows, ...unknown.map((row): [Id, Row] => [row.id, { ...row, authorId: someoneElse }])])
}

function withOnlyKnownIntroducer(board: Board, participant: Participant, wroteHere: (key: string) => boolean): Board {
  let { topics } = board
  for (const { id, introducerId } of board.topics.values())
    if (introducerId === participant.id && !wroteHere(writtenKeys.intro(id)))
      topics = withFields(topics, id, { introducerId: someoneElse })

  // An offer to introduce a topic counts only while the one who made it is on the board.
  const participants = withEntry(board.participants, someoneElse, { ...participant, id: someoneElse })
  return { ...board, topics, participants }
}
