import { withEntry, withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import type { UndoData } from '#domains/board/model/state'
import {
  type Ballot,
  type Board,
  findTopic,
  type Id,
  type MergedVotes,
  type votesSpent,
} from '#domains/board/model/state'
import { RESET_ON_LEAVING, withoutRolesAndVotes } from './leaving-participants.ts'
import { mergeTopics, unmergeTopic } from './merge-topics.ts'

// This file restores votes when an action is undone. Ballots that have not changed since the action get their old
// values. The others are adjusted by the normal rules for merging and removing.

/**
 * Reverses the topic merges and separations of an undone action, so that votes cast since then move with their topics.
 * Returns the new board, and the field changes that the caller still has to revert.
 */
export function revertMerges(board: Board, undo: UndoData, unchanged: UndoData): { board: Board; places: UndoData } {
  let next = board
  for (const { path, from } of undo) {
    const [key, topicId = '', field] = path
    if (key !== 'topics' || field !== 'mergedInto') continue
    next = from === null ? unmergeTopic(next, topicId, true) : mergeTopics(next, { topicId, intoId: from as Id })
  }
  const { ballots, merged } = next
  const touched = votersIn(undo)
  const back = votersIn(unchanged)
  const changes = unchanged.map((change) => {
    const { path, from } = change
    const movedVotes = path[0] === 'merged' && from !== null ? merged.get(path[1] ?? '') : undefined
    if (!movedVotes) return change
    // Participants who have not voted since the action get their recorded votes back. The others keep the amounts from
    // the merge that was just redone.
    const since = [...movedVotes].filter(([id]) => !back.has(id))
    const was = (from as [Id, MergedVotes][]).filter(([id]) => (touched.has(id) ? back.has(id) : !movedVotes.has(id)))
    return { ...change, from: [...since, ...was] }
  })
  return { board: { ...board, ballots, merged }, places: changes }
}

const votersIn = (changes: UndoData) =>
  new Set(changes.flatMap(({ path: [key, id = ''] }) => (key === 'ballots' ? id : [])))

/** Separates topics that are now merged into a removed topic, and deletes the votes of anyone the undo removed. */
export function cleanUpAfterUndo(board: Board, undo: UndoData): Board {
  let next = board
  for (const { id, status, mergedInto } of board.topics.values())
    if (status === 'merged' && !findTopic(board, mergedInto ?? '')) next = unmergeTopic(next, id, true)
  for (const { path, from } of undo) {
    const [key, id = '', field] = path
    if (key !== 'participants' || field !== 'removedAt' || from === null) continue
    next = withoutRolesAndVotes({ ...next, participants: withFields(next.participants, id, RESET_ON_LEAVING) }, id)
  }
  return next
}

/**
 * Makes ballots valid after an undo. Votes on merged topics move to the target topic. A restored topic does not regain
 * votes that were given back at its removal and have been spent elsewhere since.
 * @param spentBy - counts a participant's used votes; for older log entries, it includes votes on discussed topics
 */
export function enforceVoteLimits(board: Board, returned: readonly Id[], spentBy: typeof votesSpent): Board {
  let { ballots } = board
  for (const [participantId, ballot] of board.ballots) {
    let kept: Ballot = new Map(ballot)
    for (const [topicId, votes] of ballot) {
      const into = board.topics.get(topicId)?.mergedInto
      if (!into) continue
      const there = kept.get(into) ?? 0
      kept = withEntry(withoutEntry(kept, topicId), into, board.settings.stacking ? there + votes : 1)
    }
    for (const topicId of returned) {
      const over = spentBy({ ballots: new Map([[participantId, kept]]), topics: board.topics }, participantId)
      const votes = Math.max(0, (kept.get(topicId) ?? 0) - Math.max(0, over - board.settings.votesEach))
      kept = votes > 0 ? withEntry(kept, topicId, votes) : withoutEntry(kept, topicId)
    }
    ballots = kept.size > 0 ? withEntry(ballots, participantId, kept) : withoutEntry(ballots, participantId)
  }
  return { ...board, ballots }
}
