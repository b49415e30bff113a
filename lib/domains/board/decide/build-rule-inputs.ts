import { undoableActionId } from '#domains/board/evolve/undo'
import {
  type Board,
  findClosingTakeaway,
  findLine,
  findTopic,
  type Id,
  isHiddenUntilVoting,
  isRemovedByModerator,
  votesAreHidden,
} from '#domains/board/model/state'
import { tableNumbers, tableStateOf, thumbVoteAtTable } from '#domains/board/model/tables'
import { introducerOf, topicsMergedInto } from '#domains/board/model/topic-order'
import { countUndiscussedTopics } from '#domains/board/rules/after-meeting'
import { progressOfBoard } from '#domains/board/rules/going-back'
import { boardSizeOf, remainingLineQuotaOf, remainingTopicQuotaOf } from '#domains/board/rules/limits'
import { isOnlyActingModerator } from '#domains/board/rules/policy'
import type { Situation } from '#domains/board/rules/rule-input-types'
import { votesLeftOf } from '#domains/board/rules/votes'

type Sender = { id: Id; moderator: boolean; byRsvpLink?: boolean; notesWithheld?: boolean }

export function buildSituationForRuleChecks(board: Board, by: Sender): Situation {
  const me = board.participants.get(by.id)
  const { stage, phase, proposing, voting, settings, locked, clock, closedAt } = board
  // A closed board shows no tables, so treat it as having only table 1.
  const numbers = stage === 'closed' ? [1] : tableNumbers(board)
  return {
    ...{ stage, phase, proposing, voting, locked, clock, closedAt },
    leftovers: countUndiscussedTopics([...board.topics.values()]),
    votesHidden: votesAreHidden(board),
    stacking: settings.stacking,
    selfVotes: settings.selfVotes,
    tables: numbers.map((number) => {
      const round = thumbVoteAtTable(board, number)
      return {
        current: tableStateOf(board, number).current,
        round: round ? { open: round.closedAt === null, actsAt: round.actsAt } : null,
        undoable: numbers.length > 1 ? undoableActionId(board, number) : null,
      }
    }),
    shown: boardSizeOf(board),
    moderator: by.moderator,
    notesWithheld: by.notesWithheld === true,
    me: me
      ? {
          id: by.id,
          moderator: by.moderator,
          deputy: isOnlyActingModerator(board, by.id),
          // An RSVP link's own limit skips topics without a name, so the board's limit for guests must stop a flood.
          guest: me.personId === null || by.byRsvpLink === true,
          hasBoardName: me.hasBoardName,
          removed: me.removedAt !== null,
          table: me.table,
          votesLeft: votesLeftOf(board, by.id),
          votesMoved: me.votesMoved,
          topicsLeft: remainingTopicQuotaOf(board, by.id, by.moderator),
          linesLeft: remainingLineQuotaOf(board, by.id, by.moderator),
          takeaway: findClosingTakeaway(board, by.id),
        }
      : null,
    lastAct: undoableActionId(board),
    topic: (id) => {
      const topic = findTopic(board, id)
      if (!topic) return undefined
      const { status, details, hidden, mergedInto, dropped } = topic
      const merged = topicsMergedInto(board, id).flatMap((other) => board.topics.get(other) ?? [])
      const introducerId = introducerOf(board, topic, merged)
      const others = merged.length > 0
      return {
        status,
        details,
        mine: topic.authorId === by.id,
        hidden,
        mergedInto,
        others,
        dropped,
        introducerId,
        secret: isHiddenUntilVoting(board, topic),
      }
    },
    line: (id) => {
      const line = findLine(board, id)
      return (
        line && { kind: line.kind, mine: line.authorId === by.id, hidden: line.hidden, closing: line.topicId === null }
      )
    },
    person: (id) => {
      const person = board.participants.get(id)
      if (person?.removedAt !== null) return undefined
      const { personId, moderates, handAt, table } = person
      return { mine: id === by.id, guest: personId === null, moderates, handUp: handAt !== null, table }
    },
    removed: (id) => {
      const person = board.participants.get(id)
      return person !== undefined && isRemovedByModerator(person)
    },
    progress: () => progressOfBoard(board),
    votesFor: (topicId) => board.ballots.get(by.id)?.get(topicId) ?? 0,
  }
}
