import { describe, expect, it } from 'vitest'
import type { Board, Settings } from '#domains/board/model/state'
import { paperVotesOf } from '#domains/board/rules/votes'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, type CommandDraft, withTopics } from '#tests/unit/board/boards'

const [bo, mo] = [by('bo'), by('mo')]
const paper = (topicId: string, votes: number): CommandDraft => ({ type: 'set-paper-votes', topicId, votes })
const voters = (count: number): CommandDraft => ({ type: 'set-paper-voters', count })
const merge: CommandDraft = { type: 'merge-topics', topicId: 'tea', intoId: 'naps' }
const unmerge: CommandDraft = { type: 'unmerge-topic', topicId: 'tea' }
const change = (settings: Partial<Settings>): CommandDraft => ({ type: 'change-settings', settings })
const undo = (board: Board): CommandDraft => ({ type: 'undo', actId: [...board.acts.keys()].at(-1) ?? '' })
const having = (orders: CommandDraft[], changes: Partial<Settings> = {}) =>
  orders.reduce((board, order) => act(board, mo, order), withTopics(aBoard(changes)))
const naps = (board: Board) => viewBoard(board, 'moderator').topics.find(({ id }) => id === 'naps')
const counted = (board: Board) => Object.fromEntries(paperVotesOf(board))

describe('paper votes on a merged topic', () => {
  it('move along, and return when it is separated', () => {
    const board = having([voters(3), paper('tea', 1), paper('naps', 2), merge])
    expect(naps(board)).toMatchObject({ votes: 3, paperVotes: 3 })
    expect(counted(act(board, mo, unmerge))).toEqual({ tea: 1, naps: 2 })
    expect(counted(act(board, mo, undo(board)))).toEqual({ tea: 1, naps: 2 })
    const withdrawn = act(board, bo, { type: 'withdraw-topic', topicId: 'naps' })
    expect(counted(withdrawn)).toEqual({ tea: 1 })
  })

  it('are at most one per voter there, unless votes may be stacked', () => {
    const board = having([voters(2), paper('tea', 2), paper('naps', 1), merge])
    expect(naps(board)?.paperVotes).toBe(2)
    expect(counted(act(board, mo, unmerge))).toEqual({ tea: 2, naps: 1 })
    const stacked = having([voters(2), paper('tea', 2), paper('naps', 1), merge], { stacking: true })
    expect(naps(stacked)?.paperVotes).toBe(3)
  })

  it('never multiply', () => {
    const board = having([voters(1), paper('tea', 1), merge, paper('naps', 1), unmerge], { votesEach: 1 })
    expect(counted(board)).toEqual({ tea: 1, naps: 0 })
    expect(counted(having([voters(1), paper('tea', 1), merge, paper('naps', 0), unmerge]))).toEqual({ tea: 0, naps: 0 })
    // Released votes return as far as the voters may have them, but not after a reset.
    const both = [voters(2), paper('tea', 2), paper('naps', 2), merge]
    const cats: CommandDraft = { type: 'propose', id: 'cats', title: 'Cats', details: '' }
    const having3 = (orders: CommandDraft[]) => counted(having([cats, ...both, ...orders], { votesEach: 2 }))
    expect(having3([unmerge])).toEqual({ tea: 2, naps: 2, cats: 0 })
    expect(having3([paper('cats', 1), unmerge])).toEqual({ tea: 1, naps: 2, cats: 1 })
    expect(having3([{ type: 'fresh-ballots' }, unmerge])).toEqual({ tea: 0, naps: 0, cats: 0 })
  })

  it('count as earlier votes once after a reset', () => {
    const board = having([voters(1), paper('tea', 1), merge, { type: 'fresh-ballots' }])
    expect(naps(board)).toMatchObject({ interest: 1 })
    expect(naps(board)).not.toHaveProperty('paperVotes')
    expect(act(board, mo, unmerge).topics.get('tea')).toMatchObject({ interest: 0, paperVotes: 0 })
  })
})

it('must still fit when any of the settings changes', () => {
  const board = having([voters(1), paper('tea', 3)], { stacking: true })
  expect(answer(board, mo, change({ stacking: false }))).toBe('votes-cast')
  expect(answer(board, mo, change({ votesEach: 2 }))).toBe('votes-spent')
  expect(answer(board, mo, change({ votesEach: 4, ladder: [60] }))).toHaveLength(1)
})
