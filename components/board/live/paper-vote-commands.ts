import type { Id } from '#lib/board/model/state'
import type { BoardView } from '#lib/board/view/view'
import type { CommandDraft } from './live-board.ts'

/** The number of people who vote on paper, and their votes by topic id. */
export type PaperCount = { voters: number; votes: ReadonlyMap<Id, number> }

type PaperCommand = Extract<CommandDraft, { type: 'set-paper-voters' | 'set-paper-votes' }>

export function paperVoteCountsOf({ paperVoters, topics }: Pick<BoardView, 'paperVoters' | 'topics'>): PaperCount {
  const open = topics.filter(({ status }) => status === 'open')
  return { voters: paperVoters, votes: new Map(open.map(({ id, paperVotes = 0 }) => [id, paperVotes])) }
}

/** The commands that turn the board's current paper votes (maybe newer than the form) into the typed ones. */
export function paperVoteCommandsFromForm(
  board: Pick<BoardView, 'paperVoters' | 'topics'>,
  typed: Pick<FormData, 'get'>,
): PaperCommand[] {
  const count = (name: string, now: number): number => {
    const text = typed.get(name)
    return typeof text === 'string' ? Number(text.trim()) : now
  }
  const now = paperVoteCountsOf(board)
  const votes = new Map([...now.votes].map(([id, current]) => [id, count(id, current)]))
  return diffPaperVotesToCommands(now, { voters: count('voters', now.voters), votes })
}

/**
 * The commands that change the paper votes from `from` to `to`. They add voters, lower votes, raise votes and remove
 * voters in that order, so that the votes never exceed what the voters may cast.
 */
export function diffPaperVotesToCommands(from: PaperCount, to: PaperCount): PaperCommand[] {
  const voters: PaperCommand[] = from.voters === to.voters ? [] : [{ type: 'set-paper-voters', count: to.voters }]
  const changed = [...to.votes].filter(([id, votes]) => votes !== (from.votes.get(id) ?? 0))
  const fewerFirst = changed.toSorted(([a, x], [b, y]) => x - (from.votes.get(a) ?? 0) - (y - (from.votes.get(b) ?? 0)))
  const votes = fewerFirst.map(([topicId, count]): PaperCommand => ({ type: 'set-paper-votes', topicId, votes: count }))
  return to.voters > from.voters ? [...voters, ...votes] : [...votes, ...voters]
}
