import { expect, it } from 'vitest'
import type { Board, Settings } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, type CommandDraft, site, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const vote = (topicId: string): CommandDraft => ({ type: 'vote', topicId })
const undo = (board: Board): CommandDraft => ({ type: 'undo', actId: [...board.acts.keys()].at(-1) ?? '' })
const change = (settings: Partial<Settings>): CommandDraft => ({ type: 'change-settings', settings })
/** The guest Ana turns out to be Bo. */
const anaIsBo: CommandDraft = { type: 'claim-guest', guestId: 'ana', personId: 'person-bo', name: 'Bo' }
const fresh: CommandDraft = { type: 'fresh-ballots' }

it.each<[Partial<Settings>, Partial<Settings>]>([
  [{ votesNamed: true }, { votesNamed: false }],
  [{ selfVotes: false }, { selfVotes: true }],
  [{ stacking: true }, { stacking: false }],
])('does not restore other voting rules once there are votes: %j', (first, then) => {
  const board = act(withTopics(aBoard(first)), mo, change(then))
  const voted = act(board, ana, vote('tea'))
  expect(answer(voted, mo, undo(voted))).toBe('changed-since')
  const taken = act(voted, ana, { type: 'unvote', topicId: 'tea' })
  expect(act(taken, mo, undo(taken)).settings).toMatchObject(first)
  const other = act(voted, mo, change({ ladder: [60] }))
  expect(act(other, mo, undo(other)).settings.ladder).toEqual([300, 180])
})

it('gives no one a second ballot: votes of a guest from before a reset go to the member after signing in', () => {
  const guest = act(act(withTopics(), ana, vote('tea')), ana, vote('naps'))
  const merged = act(act(guest, mo, fresh), site, anaIsBo)
  const back = act(merged, mo, undo(merged))
  expect([...back.ballots.keys()]).toEqual(['bo'])
  expect(privateViewOfParticipant(back, 'bo', false)).toMatchObject({ votes: ['tea', 'naps'], votesLeft: 1 })
})

it("restores the member's own votes if both had voted", () => {
  const both = act(act(withTopics(), ana, vote('tea')), bo, vote('naps'))
  const merged = act(act(both, mo, fresh), site, anaIsBo)
  const back = act(merged, mo, undo(merged))
  expect([...back.ballots]).toEqual([['bo', new Map([['naps', 1]])]])
  expect(viewBoard(back, 'moderator').topics.map(({ votes }) => votes)).toEqual([0, 1])
})

it('separates topics with the votes of a guest who has signed in since', () => {
  const merging: CommandDraft = { type: 'merge-topics', topicId: 'tea', intoId: 'naps' }
  const merged = act(act(act(withTopics(), ana, vote('tea')), mo, merging), site, anaIsBo)
  const back = act(merged, mo, undo(merged))
  expect([...back.ballots]).toEqual([['bo', new Map([['tea', 1]])]])
  expect(back.merged.size).toBe(0)
})

it('separates merged topics with the votes cast since, each on the topic that it was cast for', () => {
  const cats = act(withTopics(), mo, { type: 'propose', id: 'cats', title: 'Cats', details: '' })
  const voted = act(act(act(cats, ana, vote('tea')), ana, vote('naps')), bo, vote('tea'))
  const merging: CommandDraft = { type: 'merge-topics', topicId: 'tea', intoId: 'naps' }
  const since = act(act(act(voted, mo, merging), bo, vote('cats')), ana, vote('cats'))
  const back = act(since, mo, undo(since))
  expect(back.ballots.get('bo')).toEqual(
    new Map([
      ['tea', 1],
      ['cats', 1],
    ]),
  )
  expect(back.ballots.get('ana')).toEqual(
    new Map([
      ['tea', 1],
      ['naps', 1],
      ['cats', 1],
    ]),
  )
  const paid = act(act(act(voted, mo, change({ votesEach: 2 })), mo, merging), ana, vote('cats'))
  expect(act(paid, mo, undo(paid)).ballots.get('ana')).toEqual(
    new Map([
      ['naps', 1],
      ['cats', 1],
    ]),
  )
})

it('merges separated topics again with the votes cast since, so that they can be separated once more', () => {
  const merging: CommandDraft = { type: 'merge-topics', topicId: 'tea', intoId: 'naps' }
  const voted = act(act(withTopics(), ana, vote('tea')), ana, vote('naps'))
  const apart = act(act(voted, mo, merging), mo, { type: 'unmerge-topic', topicId: 'tea' })
  const since = act(act(apart, bo, vote('tea')), ana, { type: 'unvote', topicId: 'tea' })
  const joined = act(since, mo, undo(since))
  expect([...joined.ballots]).toEqual([
    ['ana', new Map([['naps', 1]])],
    ['bo', new Map([['naps', 1]])],
  ])
  const again = act(joined, mo, { type: 'unmerge-topic', topicId: 'tea' })
  expect([...again.ballots]).toEqual([
    ['ana', new Map([['naps', 1]])],
    ['bo', new Map([['tea', 1]])],
  ])
})

it('keeps people who left the community as they are, with their votes', () => {
  const voted = act(act(withTopics(), bo, vote('tea')), mo, fresh)
  const left = act(voted, site, { type: 'forget', participantIds: ['bo'], words: false })
  expect([...act(left, mo, undo(left)).ballots]).toEqual([['bo', new Map([['tea', 1]])]])
})

it('is not blocked by votes on a removed topic', () => {
  const stacked = act(act(withTopics(aBoard({ stacking: true })), bo, vote('tea')), bo, vote('tea'))
  const gone = act(stacked, ana, { type: 'withdraw-topic', topicId: 'tea' })
  const board = act(act(gone, mo, change({ stacking: false })), mo, { type: 'lock-board' })
  expect(act(board, mo, undo(board)).locked).toBe(false)
})
