import { describe, expect, it } from 'vitest'
import type { BoardCommand } from '#domains/board/model/schema'
import { applyPendingCommands } from '#domains/board/view/optimistic-updates'
import { applyPatch, diffViews } from '#domains/board/view/patch'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  by,
  type CommandDraft,
  command,
  minutes,
  noon,
  site,
  untilDecided,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'

const mo = by('mo')
const ana = by('ana')
const bo = by('bo')
const naps: CommandDraft = { type: 'vote', topicId: 'naps' }
const voted = act(act(withTopics(), ana, naps), bo, naps)
const running = act(voted, mo, { type: 'set-phase', phase: 'voting' })
const discussing = act(running, mo, { type: 'set-phase', phase: 'discussing' })
const ids = (items: { id: string }[]) => items.map(({ id }) => id)
const pending = (...orders: CommandDraft[]) => orders.map((order) => command(votingOnTea(), order) as BoardCommand)

describe('a view', () => {
  it('looks closed while the event is canceled, whatever its phase', () => {
    const started = act(discussing, mo, { type: 'start-topic', topicId: 'tea' })
    const shown = viewBoard(started, 'moderator', true)
    expect(shown).toMatchObject({ stage: 'closed', proposing: false, voting: false, current: null, cancelled: true })
    expect(shown.topics.every(({ status }) => status === 'open')).toBe(true)
    for (const order of [naps, { type: 'propose', title: 'Late' }] as CommandDraft[])
      for (const status of [running, voted])
        expect(
          applyPendingCommands(
            viewBoard(status, 'participant', true),
            privateViewOfParticipant(status, 'ana', false),
            pending(order),
            noon,
          ).view,
        ).toEqual(viewBoard(status, 'participant', true))
  })

  it('shows earlier votes, hides them during voting, and sorts by them afterward', () => {
    expect(viewBoard(voted, 'public').topics.map(({ id, votes }) => [id, votes])).toEqual([
      ['tea', 0],
      ['naps', 2],
    ])
    for (const kind of ['public', 'participant', 'moderator'] as const) {
      expect(viewBoard(running, kind).votesHidden).toBe(true)
      for (const topic of viewBoard(running, kind).topics) expect(topic).not.toHaveProperty('votes')
      for (const topic of viewBoard(running, kind).topics) expect(topic).not.toHaveProperty('guestVotes')
    }
    expect(viewBoard(discussing, 'public').topics.map(({ id, votes }) => [id, votes])).toEqual([
      ['naps', 2],
      ['tea', 0],
    ])
  })
  it('always shows counts if votes are not hidden', () => {
    const open = act(withTopics(aBoard({ votesHidden: false })), mo, { type: 'set-phase', phase: 'voting' })
    expect(viewBoard(act(open, bo, naps), 'public')).toMatchObject({
      votesHidden: false,
      topics: [{ votes: 0 }, { votes: 1 }],
    })
  })
  it('tells moderators which votes are from guests', () => {
    expect(viewBoard(discussing, 'moderator').topics[0]).toMatchObject({ votes: 2, guestVotes: 1 })
    expect(viewBoard(discussing, 'participant').topics[0]).not.toHaveProperty('guestVotes')
  })
  it('shows names and authors to participants, and never to the public', () => {
    const board = act(voted, ana, { type: 'add-line', id: 'line', topicId: 'tea', kind: 'note', text: 'Hot' })
    expect(viewBoard(board, 'participant').people[0]).toEqual({ id: 'ana', name: 'Ana', guest: true })
    expect(viewBoard(board, 'participant').topics[0]).toMatchObject({ authorId: 'ana' })
    expect(viewBoard(board, 'public')).toMatchObject({ people: [], counts: { people: 3, guests: 1, topics: 2 } })
    expect(viewBoard(board, 'public').lines).toEqual([{ id: 'line', topicId: 'tea', kind: 'note', text: 'Hot' }])
    expect(JSON.stringify(viewBoard(board, 'public'))).not.toMatch(/"Ana"|"ana"|"Bo"|"bo"/)
  })
  it('numbers people with the same name permanently, without revealing hidden names', () => {
    const join = (id: string, name: string, personId: string | null = null): CommandDraft => ({
      ...{ type: 'join', participantId: id, name, personId },
    })
    const orders = [join('two', 'ana'), join('three', 'Ana'), join('member', 'Ana', 'person-ana')]
    const board = orders.reduce((next, order) => act(next, site, order), aBoard())
    const names = (of: typeof board, kind: 'participant' | 'moderator' = 'participant') =>
      viewBoard(of, kind).people.map(({ name }) => name)
    expect(names(board)).toEqual(['Ana', 'Bo', 'Mo', 'ana (2)', 'Ana (3)', 'Ana'])
    const without = act(board, mo, { type: 'remove-participant', participantId: 'two' })
    expect(names(without)).toEqual(['Ana', 'Bo', 'Mo', 'Ana (3)', 'Ana'])
    const hidden = act(aBoard(), mo, { type: 'hide', what: 'person', targetId: 'ana' })
    expect(names(act(hidden, site, join('two', 'Ana')))).toEqual(['Someone', 'Bo', 'Mo', 'Ana'])
  })
  it('leaves out removed topics with their lines, and removed participants', () => {
    const line = act(voted, ana, { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Hot' })
    const board = act(act(line, mo, { type: 'remove-topic', topicId: 'tea' }), mo, {
      type: 'remove-participant',
      participantId: 'ana',
    })
    const shown = viewBoard(board, 'moderator')
    expect([ids(shown.topics), shown.lines, ids(shown.people)]).toEqual([['naps'], [], ['bo', 'mo']])
  })
  it('hides the tally of an open Roman vote from everyone, and shows the last one', () => {
    const open = act(votingOnTea(), ana, { type: 'thumb', value: 'up' }, noon + minutes(5))
    expect(viewBoard(open, 'participant').round).toMatchObject({ open: true, headCount: 3, thumbs: 1, tally: null })
    expect(viewBoard(open, 'moderator').round?.tally).toBeNull()
    expect(viewBoard(untilDecided(open), 'participant').round?.tally).toBeNull()
    expect(viewBoard(untilDecided(open), 'moderator').round?.tally).toEqual({ up: 1, sideways: 0, down: 0 })
    const done = act(open, mo, { type: 'finish-topic' }, noon + minutes(6))
    expect(viewBoard(done, 'public').round).toMatchObject({ open: false, tally: { up: 1, sideways: 0, down: 0 } })
    expect(ids(viewBoard(done, 'public').topics)).toEqual(['naps', 'tea'])
  })
  it('gives everyone their own part', () => {
    expect(privateViewOfParticipant(running, 'ana', false)).toEqual({
      ...{ id: 'ana', name: 'Ana', guest: true, moderator: false, removed: false },
      ...{ votes: ['naps'], votesLeft: 2, topicsLeft: 9, linesLeft: 100, topics: ['tea'], thumb: null },
      ...{ released: [], done: false, rating: null },
    })
    expect(privateViewOfParticipant(running, 'nobody', false)).toBeNull()
  })
})

describe('pending commands', () => {
  const me = privateViewOfParticipant(voted, 'ana', false)
  const shown = viewBoard(voted, 'participant')

  it('are shown on top, in order', () => {
    const propose: CommandDraft = { type: 'propose', id: 'new', title: 'New', details: '' }
    const both = applyPendingCommands(shown, me, pending(propose, { type: 'vote', topicId: 'new' }), noon)
    expect(both.view.topics.at(-1)).toMatchObject({ id: 'new', pending: true, votes: 1 })
    expect(both.me).toMatchObject({ votes: ['naps', 'new'], votesLeft: 1 })
    expect(shown.topics).toHaveLength(2)
  })
  it('are left out if the view already contains them, or they are no longer allowed', () => {
    const orders: CommandDraft[] = [
      naps,
      { type: 'propose', id: 'tea', title: 'Tea', details: '' },
      { type: 'thumb', value: 'up' },
    ]
    expect(applyPendingCommands(shown, me, pending(...orders), noon)).toEqual({ view: shown, me })
    expect(applyPendingCommands(shown, null, pending({ type: 'vote', topicId: 'tea' }), noon)).toEqual({
      view: shown,
      me: null,
    })
  })
  it("remove a topic's Roman vote with the topic", () => {
    const at = noon + minutes(5)
    const parked = act(votingOnTea(), by('mo'), { type: 'park-topic', topicId: 'tea' }, at)
    const gone: CommandDraft = { type: 'withdraw-topic', topicId: 'tea' }
    const withdrawn = applyPendingCommands(
      viewBoard(parked, 'participant'),
      privateViewOfParticipant(parked, 'ana', false),
      pending(gone),
      at,
    )
    expect(viewBoard(parked, 'participant').round).toMatchObject({ topicId: 'tea', open: false })
    expect(withdrawn.view.round).toBe(viewBoard(act(parked, by('ana'), gone, at), 'participant').round)
  })
  it('move a thumb in the tally that moderators see', () => {
    const up = untilDecided(act(votingOnTea(), mo, { type: 'thumb', value: 'up' }, noon + minutes(5)))
    const down = pending({ type: 'thumb', value: 'down' })
    const seen = applyPendingCommands(
      viewBoard(up, 'moderator'),
      privateViewOfParticipant(up, 'mo', true),
      down,
      noon + minutes(5),
    )
    expect(seen.view.round).toMatchObject({ thumbs: 1, tally: { up: 0, sideways: 0, down: 1 } })
    expect(seen.me?.thumb).toBe('down')
  })
  it('do not change counts while votes are hidden', () => {
    const hidden = applyPendingCommands(
      viewBoard(running, 'participant'),
      me,
      pending({ type: 'vote', topicId: 'tea' }),
      noon,
    )
    expect(hidden.me?.votes).toContain('tea')
    for (const topic of hidden.view.topics) expect(topic).not.toHaveProperty('votes')
  })
})

describe('patches', () => {
  it('are small: one vote is one field', () => {
    const before = viewBoard(withTopics(), 'public')
    const after = viewBoard(act(withTopics(), ana, naps), 'public')
    expect(diffViews(before, after)).toEqual({ from: 5, to: 6, topics: { edit: [{ id: 'naps', votes: 1 }] } })
    const hidden = act(running, ana, { type: 'vote', topicId: 'tea' })
    expect(diffViews(viewBoard(running, 'public'), viewBoard(hidden, 'public'))).toEqual({
      from: running.version,
      to: hidden.version,
    })
  })
  it('are contiguous, and an old one changes nothing', () => {
    const [first, second, third] = [aBoard(), withTopics(), voted].map((board) => viewBoard(board, 'public'))
    if (!first || !second || !third) throw new Error('three views')
    expect(applyPatch(first, diffViews(second, third))).toBe('gap')
    expect(applyPatch(third, diffViews(first, second))).toBe(third)
    expect(applyPatch(second, diffViews(first, third))).toBe('gap')
    expect(applyPatch(second, diffViews(second, third))).toEqual(third)
  })
})
