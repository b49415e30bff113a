import { describe, expect, it } from 'vitest'
import type { Settings } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, type CommandDraft, site, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const vote = (topicId: string): CommandDraft => ({ type: 'vote', topicId })
const merge: CommandDraft = { type: 'merge-topics', topicId: 'tea', intoId: 'naps' }
const unmerge: CommandDraft = { type: 'unmerge-topic', topicId: 'tea' }
const change = (settings: Partial<Settings>): CommandDraft => ({ type: 'change-settings', settings })
const with3 = (changes: Partial<Settings> = {}) => withTopics(aBoard(changes))
const votesOf = (board: ReturnType<typeof with3>, topicId: string) =>
  viewBoard(board, 'moderator').topics.find(({ id }) => id === topicId)?.votes

describe('stacked votes', () => {
  it('can be given to one topic several times, up to the limit, and are taken back one by one', () => {
    const board = [0, 1, 2].reduce((next) => act(next, ana, vote('naps')), with3({ stacking: true }))
    expect(privateViewOfParticipant(board, 'ana', false)).toMatchObject({
      votes: ['naps', 'naps', 'naps'],
      votesLeft: 0,
    })
    expect(answer(board, ana, vote('tea'))).toBe('no-votes-left')
    expect(
      privateViewOfParticipant(act(board, ana, { type: 'unvote', topicId: 'naps' }), 'ana', false)?.votesLeft,
    ).toBe(1)
    expect(answer(act(with3(), ana, vote('naps')), ana, vote('naps'))).toBe('already-voted')
  })
})

describe("votes for one's own topic", () => {
  it('are refused if the board forbids them', () => {
    expect(answer(with3({ selfVotes: false }), ana, vote('tea'))).toBe('own-topic')
    expect(answer(with3({ selfVotes: false }), bo, vote('tea'))).toHaveLength(1)
  })

  it('are also removed when a guest and a member turn out to be one person', () => {
    const claim: CommandDraft = { type: 'claim-guest', guestId: 'ana', personId: 'person-bo', name: 'Bo' }
    const settled = (board: ReturnType<typeof with3>) => act(board, site, claim).ballots.get('bo')
    const strict = with3({ selfVotes: false })
    // The guest had voted for the member's topic, and the member for the guest's.
    expect(settled(act(strict, ana, vote('naps')))).toBeUndefined()
    expect(settled(act(strict, bo, vote('tea')))).toBeUndefined()
    expect(settled(act(with3(), bo, vote('tea')))).toEqual(new Map([['tea', 1]]))
    // Votes for an anonymous topic stay, since the count would reveal its author.
    const quiet = act(strict, ana, { type: 'propose', id: 'quiet', title: 'Quiet', details: '', anonymous: true })
    expect(settled(act(quiet, bo, vote('quiet')))).toEqual(new Map([['quiet', 1]]))
  })
})

describe('named votes', () => {
  it('are shown by name to participants, as soon as votes are visible', () => {
    const board = act(with3({ votesNamed: true }), ana, vote('naps'))
    expect(viewBoard(board, 'participant').topics[1]).toMatchObject({ voters: ['ana'] })
    expect(viewBoard(board, 'public').topics[1]).not.toHaveProperty('voters')
    const hidden = act(board, mo, { type: 'set-phase', phase: 'voting' })
    expect(viewBoard(hidden, 'moderator').topics[1]).not.toHaveProperty('voters')
  })
})

describe('settings', () => {
  it('raise the limit immediately, but cannot lower it below what someone has spent', () => {
    const board = act(act(with3(), ana, vote('tea')), ana, vote('naps'))
    expect(privateViewOfParticipant(act(board, mo, change({ votesEach: 10 })), 'ana', false)?.votesLeft).toBe(8)
    expect(answer(board, mo, change({ votesEach: 1 }))).toBe('votes-spent')
    expect(act(board, mo, change({ votesEach: 2 })).settings.votesEach).toBe(2)
    expect(answer(board, bo, change({ votesEach: 2 }))).toBe('not-moderator')
  })
  it('open voting before the meeting immediately, and have no effect later', () => {
    const early = act(with3({ earlyVoting: false }), mo, change({ earlyVoting: true }))
    expect(answer(early, ana, vote('tea'))).toHaveLength(1)
    expect(act(early, mo, { type: 'undo', actId: [...early.acts.keys()].at(-1) ?? '' }).voting).toBe(false)
    expect(answer(act(early, mo, change({ earlyVoting: false })), ana, vote('tea'))).toBe('not-voting')
    const discussing = act(with3({ earlyVoting: false }), mo, { type: 'set-phase', phase: 'discussing' })
    const back = act(discussing, mo, { type: 'set-phase', phase: 'collecting' })
    expect(act(back, mo, change({ earlyVoting: true })).voting).toBe(false)
  })
  it.each([{ stacking: true }, { votesNamed: true }, { selfVotes: false }])(
    'cannot change while there are votes: %j',
    (rule) => {
      expect(act(with3(), mo, change(rule)).settings).toMatchObject(rule)
      expect(answer(act(with3(), ana, vote('naps')), mo, change(rule))).toBe('votes-cast')
      expect(answer(act(with3(), ana, vote('naps')), mo, change({ ladder: [60] }))).toHaveLength(1)
    },
  )
})

describe('resetting votes', () => {
  it('gives everyone all votes again, and keeps showing the earlier ones', () => {
    const board = act(act(with3(), ana, vote('naps')), ana, { type: 'set-done', done: true })
    const fresh = act(board, mo, { type: 'fresh-ballots' })
    expect(privateViewOfParticipant(fresh, 'ana', false)).toMatchObject({ votes: [], votesLeft: 3, done: false })
    expect(viewBoard(fresh, 'public').topics[1]).toMatchObject({ id: 'naps', interest: 1, votes: 0 })
  })
  it('does not reveal hidden votes', () => {
    const hidden = act(act(with3(), mo, { type: 'set-phase', phase: 'voting' }), ana, vote('naps'))
    const fresh = act(hidden, mo, { type: 'fresh-ballots' })
    expect(privateViewOfParticipant(fresh, 'ana', false)).toMatchObject({ votes: [], votesLeft: 3 })
    for (const kind of ['public', 'participant', 'moderator'] as const)
      for (const topic of viewBoard(fresh, kind).topics) expect(topic).not.toHaveProperty('interest')
    const over = act(fresh, mo, { type: 'set-phase', phase: 'discussing' })
    expect(viewBoard(over, 'public').topics.find(({ id }) => id === 'naps')).toMatchObject({ interest: 1, votes: 0 })
  })
})

describe('done voting', () => {
  it('counts who said so, and resets when voting reopens', () => {
    const board = act(act(with3(), ana, { type: 'set-done', done: true }), bo, { type: 'set-done', done: true })
    expect(viewBoard(board, 'public').done).toBe(2)
    expect(viewBoard(act(board, bo, { type: 'set-done', done: false }), 'public').done).toBe(1)
    expect(viewBoard(act(board, mo, { type: 'set-phase', phase: 'voting' }), 'public').done).toBe(0)
    const discussing = act(board, mo, { type: 'set-phase', phase: 'discussing' })
    expect(answer(discussing, ana, { type: 'set-done', done: true })).toBe('not-voting')
  })
})

describe('paper votes', () => {
  const paper = (topicId: string, votes: number): CommandDraft => ({ type: 'set-paper-votes', topicId, votes })
  const two = act(with3(), mo, { type: 'set-paper-voters', count: 2 })
  it('count like others, are marked, and are limited by the number of voters', () => {
    const board = act(act(two, mo, paper('tea', 2)), ana, vote('tea'))
    expect(viewBoard(board, 'public').topics[0]).toMatchObject({ votes: 3, paperVotes: 2 })
    expect(answer(board, mo, paper('naps', 3))).toBe('too-many-paper-votes')
    expect(answer(board, mo, { type: 'set-paper-voters', count: 1 })).toBe('too-many-paper-votes')
    expect(answer(act(board, mo, change({ votesEach: 1 })), mo, paper('naps', 1))).toBe('too-many-paper-votes')
    expect(answer(board, mo, change({ votesEach: 1 }))).toHaveLength(1)
  })
  it('are visible to moderators only while votes are hidden', () => {
    const hidden = act(act(two, mo, { type: 'set-phase', phase: 'voting' }), mo, paper('tea', 2))
    expect(viewBoard(hidden, 'moderator').topics[0]).toMatchObject({ paperVotes: 2 })
    const entered = (kind: 'moderator' | 'participant') =>
      viewBoard(hidden, kind).acts.find((done) => done.kind === 'set-paper-votes')?.target
    expect([entered('moderator'), entered('participant')]).toEqual(['tea', null])
    expect(viewBoard(hidden, 'participant').topics[0]).not.toHaveProperty('paperVotes')
  })
})

describe('merging', () => {
  const both = act(act(act(with3(), ana, vote('tea')), ana, vote('naps')), bo, vote('tea'))
  it('moves votes to the other topic; people who voted for both get one back, and are told', () => {
    const board = act(both, mo, merge)
    expect(votesOf(board, 'naps')).toBe(2)
    expect(privateViewOfParticipant(board, 'ana', false)).toMatchObject({
      votes: ['naps'],
      votesLeft: 2,
      released: [{ topicId: 'tea', intoId: 'naps', votes: 1 }],
    })
    expect(privateViewOfParticipant(board, 'bo', false)).toMatchObject({ votes: ['naps'], votesLeft: 2, released: [] })
    expect(viewBoard(board, 'public').topics).toMatchObject([{ id: 'naps', merged: [{ id: 'tea', title: 'Tea' }] }])
  })
  it('adds votes up if they may be stacked', () => {
    const stacked = act(act(with3({ stacking: true }), ana, vote('tea')), ana, vote('naps'))
    expect(privateViewOfParticipant(act(stacked, mo, merge), 'ana', false)).toMatchObject({
      votes: ['naps', 'naps'],
      votesLeft: 1,
    })
  })
  it("gives back votes that would be for one's own topic, except on anonymous ones, which would reveal the author", () => {
    const votedFor = (board: ReturnType<typeof with3>) => act(act(board, bo, vote('tea')), mo, merge)
    const board = votedFor(with3({ selfVotes: false }))
    expect(votesOf(board, 'naps')).toBe(0)
    expect(privateViewOfParticipant(board, 'bo', false)).toMatchObject({
      votesLeft: 3,
      released: [{ topicId: 'tea', votes: 1 }],
    })
    const naps: CommandDraft = { type: 'propose', id: 'naps', title: 'Naps', details: '', anonymous: true }
    const tea: CommandDraft = { type: 'propose', id: 'tea', title: 'Tea', details: '' }
    const anonymous = act(act(aBoard({ selfVotes: false }), bo, naps), ana, tea)
    expect(votesOf(votedFor(anonymous), 'naps')).toBe(1)
  })
  it('keeps showing the earlier votes of both', () => {
    const fresh = act(both, mo, { type: 'fresh-ballots' })
    expect(viewBoard(act(fresh, mo, merge), 'public').topics).toMatchObject([{ id: 'naps', interest: 3 }])
    expect(viewBoard(act(act(fresh, mo, merge), mo, unmerge), 'public').topics).toMatchObject([
      { id: 'tea', interest: 2 },
      { id: 'naps', interest: 1 },
    ])
  })
  it('can be reversed with the votes that were given back, and never creates more votes than there are', () => {
    const board = act(act(both, mo, merge), mo, unmerge)
    expect([votesOf(board, 'tea'), votesOf(board, 'naps')]).toEqual([2, 1])
    expect(privateViewOfParticipant(board, 'ana', false)).toMatchObject({
      votes: ['tea', 'naps'],
      votesLeft: 1,
      released: [],
    })
    const spent = act(act(both, mo, merge), bo, { type: 'unvote', topicId: 'naps' })
    expect(votesOf(act(spent, mo, unmerge), 'tea')).toBe(1)
  })
  it('can also be reversed during the discussion, when no one can vote', () => {
    const discussing = act(both, mo, { type: 'set-phase', phase: 'discussing' })
    const board = act(act(discussing, mo, merge), mo, unmerge)
    expect([votesOf(board, 'tea'), votesOf(board, 'naps')]).toEqual([2, 1])
  })
  it("does not return votes that were spent since, or to people who left or are the topic's author", () => {
    const third = act(both, bo, { type: 'propose', id: 'cats', title: 'Cats', details: '' })
    const merged = act(act(third, mo, change({ votesEach: 2 })), mo, merge)
    const elsewhere = act(act(merged, ana, vote('cats')), mo, unmerge)
    expect(elsewhere.ballots.get('ana')).toEqual(
      new Map([
        ['naps', 1],
        ['cats', 1],
      ]),
    )
    const gone = act(act(merged, mo, { type: 'remove-participant', participantId: 'ana' }), mo, unmerge)
    expect(gone.ballots.has('ana')).toBe(false)
    const strict = act(with3({ selfVotes: false }), bo, { type: 'propose', id: 'cats', title: 'Cats', details: '' })
    const theirs = act(act(strict, bo, vote('tea')), mo, { ...merge, intoId: 'cats' } as CommandDraft)
    expect(privateViewOfParticipant(theirs, 'bo', false)?.released).toHaveLength(1)
    expect(act(theirs, mo, unmerge).ballots.get('bo')).toEqual(new Map([['tea', 1]]))
    const anaIsBo: CommandDraft = { type: 'claim-guest', guestId: 'ana', personId: 'person-bo', name: 'Bo' }
    expect(act(act(theirs, site, anaIsBo), mo, unmerge).ballots.has('bo')).toBe(false)
  })
  it('fixes the voting rules while votes that were given back may return', () => {
    const merged = act(both, mo, merge)
    const nobody = ['ana', 'bo'].reduce(
      (board, who) => act(board, by(who), { type: 'unvote', topicId: 'naps' }),
      merged,
    )
    expect(answer(nobody, mo, change({ votesNamed: true }))).toBe('votes-cast')
  })
  it('is refused with the same topic, with topics that are not open, and for topics that contain others', () => {
    expect(answer(both, mo, { ...merge, intoId: 'tea' } as CommandDraft)).toBe('same-topic')
    expect(answer(both, mo, { ...merge, intoId: 'nothing' } as CommandDraft)).toBe('no-such-topic')
    const merged = act(both, mo, merge)
    expect(answer(merged, mo, merge)).toBe('topic-not-open')
    const third = act(merged, bo, { type: 'propose', id: 'third', title: 'Third', details: '' })
    expect(answer(third, mo, { type: 'merge-topics', topicId: 'naps', intoId: 'third' })).toBe('holds-others')
    expect(answer(third, mo, { type: 'unmerge-topic', topicId: 'third' })).toBe('not-merged')
  })
  it('is refused into a hidden topic, which would hide the merged one too', () => {
    const hide = (targetId: string) => act(both, mo, { type: 'hide', what: 'topic', targetId })
    expect(answer(hide('naps'), mo, merge)).toBe('hidden-by-moderator')
    expect(act(hide('tea'), mo, merge).topics.get('tea')?.status).toBe('merged')
  })
  it('ends if the other topic is removed: the topic returns with its votes', () => {
    const board = act(act(both, mo, merge), bo, { type: 'withdraw-topic', topicId: 'naps' })
    expect(viewBoard(board, 'public').topics).toMatchObject([{ id: 'tea', status: 'open', votes: 2 }])
    // Votes on the removed topic are free for the topic that returns.
    const full = act(act(act(both, mo, change({ votesEach: 2 })), mo, merge), bo, {
      type: 'propose',
      id: 'cats',
      title: 'Cats',
      details: '',
    })
    const spent = act(act(full, ana, vote('cats')), bo, { type: 'withdraw-topic', topicId: 'naps' })
    expect(spent.ballots.get('ana')?.get('tea')).toBe(1)
  })
  it('shows the lines of both topics under one', () => {
    const line: CommandDraft = { type: 'add-line', id: 'line', topicId: 'tea', kind: 'note', text: 'Hot' }
    const board = act(act(both, ana, line), mo, merge)
    expect(viewBoard(board, 'public').lines).toMatchObject([{ id: 'line', topicId: 'naps' }])
  })
})
