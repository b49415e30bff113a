import { undoableActionId } from '#domains/board/evolve/undo'
import { type Board, findClosingTakeaway, type Id, votesAreHidden } from '#domains/board/model/state'
import { tableNumberOf, thumbVoteAtTable } from '#domains/board/model/tables'
import { boardSizeOf, remainingLineQuotaOf, remainingTopicQuotaOf } from '#domains/board/rules/limits'
import { seesNotes, tookPart, type ViewKind } from '#domains/board/rules/policy'
import { votesLeftOf } from '#domains/board/rules/votes'
import { ownChathamHouseItemIds } from './chatham-house.ts'
import { ownHiddenTextsOf } from './hidden-texts.ts'
import { viewClosingRound, viewLines } from './lines.ts'
import { viewModeratorLog } from './moderator-log.ts'
import { viewPeople } from './people.ts'
import { viewRatings } from './ratings.ts'
import type { BoardView, Me } from './schemas.ts'
import { ownSecretTopicsOf } from './secret-topics.ts'
import { assignTopicsToTables, viewTables } from './tables.ts'
import { viewThumbVote } from './thumb-vote.ts'
import { viewTopics } from './topics.ts'

export type { Tally } from '#domains/board/rules/thumb-vote'
export type { BoardView, LineView, Me, PersonView, RoundView, TableView, TakeawayView, TopicView } from './schemas.ts'

/**
 * The board as one kind of viewer sees it. The board of a canceled event looks closed.
 * A hidden vote changes only `version`, even for moderators: viewers can tell that some command was sent, but no more.
 */
export function viewBoard(board: Board, kind: ViewKind, cancelled = false): BoardView {
  const over = cancelled || board.stage === 'closed'
  const split = board.tableCount > 1 && !over
  const { people, removed, counts, done } = viewPeople(board, kind, split)
  const topics = viewTopics(board, kind, cancelled, split ? assignTopicsToTables(board) : null)
  const closing = viewClosingRound(board, kind)
  const notesWithheld = !seesNotes(board, kind)
  const withheld = notesWithheld ? board.lines.size : 0
  return {
    version: board.version,
    stage: cancelled ? 'closed' : board.stage,
    phase: board.phase,
    proposing: board.proposing && !cancelled,
    voting: board.voting && !cancelled,
    votesHidden: votesAreHidden(board),
    settings: board.settings,
    locked: board.locked,
    closedAt: board.closedAt,
    clock: cancelled ? null : board.clock,
    done,
    paperVoters: board.paperVoters,
    speakerId: cancelled && board.tableCount > 1 ? null : board.speakerId,
    deputyId: board.deputy?.id ?? null,
    cancelled,
    current: cancelled ? null : board.current,
    round: viewThumbVote(board, kind, 1),
    counts: { ...counts, topics: topics.length, text: boardSizeOf(board).text, ...(withheld > 0 && { withheld }) },
    topics,
    lines: viewLines(board, kind),
    ...(closing.length > 0 && { closing }),
    notesWithheld,
    people,
    acts: viewModeratorLog(board, kind, over),
    undoable: undoableActionId(board),
    ratings: viewRatings(board),
    removed,
    ...(board.tableNames.length > 0 && { tableNames: board.tableNames }),
    ...(split && { tables: viewTables(board, kind) }),
  }
}

/** What only this participant sees, such as their own votes. Null if they have not joined. */
export function privateViewOfParticipant(
  board: Board,
  participantId: Id,
  moderator: boolean,
  checkedIn = false,
): Me | null {
  const participant = board.participants.get(participantId)
  if (!participant) return null
  const ballot = board.ballots.get(participantId)
  const topics = [...board.topics.values()].filter((topic) => topic.status !== 'removed')
  const votes = ballot ? topics.flatMap(({ id }) => Array<Id>(ballot.get(id) ?? 0).fill(id)) : []
  const hidden = moderator ? null : ownHiddenTextsOf(board, participantId)
  const secrets = moderator ? null : ownSecretTopicsOf(board, participantId)
  const unnamed = ownChathamHouseItemIds(board, participantId)
  const takeaway = findClosingTakeaway(board, participantId)
  return {
    id: participantId,
    name: participant.name,
    guest: participant.personId === null,
    ...(participant.hasBoardName && { hasBoardName: true }),
    moderator,
    removed: participant.removedAt !== null,
    votes,
    ...(participant.votesMoved && { votesMoved: true }),
    votesLeft: participant.votesMoved ? 0 : Math.max(0, votesLeftOf(board, participantId)),
    released: votesRefundedByMerges(board, participantId),
    done: participant.done,
    topicsLeft: remainingTopicQuotaOf(board, participantId, moderator),
    linesLeft: remainingLineQuotaOf(board, participantId, moderator),
    topics: topics.filter((topic) => topic.authorId === participantId).map((topic) => topic.id),
    thumb: thumbVoteAtTable(board, tableNumberOf(participant))?.thumbs.get(participantId) ?? null,
    ...(tookPart({ checkedIn, participant }) && { tookPart: true }),
    rating: participant.rating,
    ...(takeaway && { takeaway: { id: takeaway.id, text: takeaway.text } }),
    ...(hidden && { hidden }),
    ...(secrets && { secrets }),
    ...(unnamed.length > 0 && { unnamed }),
  }
}

function votesRefundedByMerges(board: Board, participantId: Id): Me['released'] {
  return [...board.topics.values()].flatMap(({ id: topicId, mergedInto: intoId }) => {
    const votes = board.merged.get(topicId)?.get(participantId)?.released ?? 0
    return votes > 0 && intoId ? [{ topicId, intoId, votes }] : []
  })
}
