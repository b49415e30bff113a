import { mapValues } from '#domains/board/model/immutable-maps'
import { type Board, newBoard, type Participant, type Topic } from '#domains/board/model/state'
import { writtenKeys } from '#domains/board/rules/seat'
import { returnTopic } from './return-topic.ts'

/**
 * The board after a rehearsal: a new one that has its settings, people, topics, votes and log. As on any board before its
 * event, the counts of votes are public, and no order set by hand overrides them.
 */
export function startOver(board: Board): Board {
  const { version, settings, lastAt, locked, codeNumber, paperVoters, merged } = board
  const { topics, ballots } = returnDiscussedTopics(board)

  return {
    ...newBoard(settings, lastAt),
    ...{ version, locked, codeNumber, paperVoters, merged, ballots },
    topics: mapValues(topics, topicBeforeDiscussion),
    participants: mapValues(board.participants, (participant) => participantBeforeMeeting(participant, board)),
    acts: mapValues(board.acts, (act) => (act.undo ? { ...act, undo: null } : act)),
  }
}

/** In the order of discussion, so that the favorites are the first to regain votes that are still free. */
function returnDiscussedTopics(board: Board): Board {
  return [...board.topics.values()]
    .filter(({ status }) => status === 'discussed')
    .toSorted((a, b) => (a.discussedOrder ?? 0) - (b.discussedOrder ?? 0))
    .reduce((next, { id }) => returnTopic(next, id), board)
}

function topicBeforeDiscussion(topic: Topic): Topic {
  return {
    ...topic,
    status: topic.status === 'merged' || topic.status === 'removed' ? topic.status : 'open',
    spentMs: 0,
    continued: 0,
    discussedOrder: null,
    discussedAt: null,
    table: null,
    rank: null,
    dropped: false,
    sealedInterest: 0,
  }
}

function participantBeforeMeeting(participant: Participant, { lines }: Board): Participant {
  const stillWritten = Object.entries(participant.writtenIn).filter(
    ([key]) => key !== writtenKeys.rating && !lines.has(key),
  )

  return {
    ...participant,
    // A rehearsal sets `attended` if the event has only a date.
    attended: false,
    attendedEarly: false,
    rating: null,
    done: false,
    handAt: null,
    spoke: 0,
    table: null,
    writtenIn: Object.fromEntries(stillWritten),
  }
}
