import { describe, expect, it } from 'vitest'
import { decide } from '#domains/board/decide/decide'
import type { Board, Settings } from '#domains/board/model/state'
import { runningTopicsOf, tableStateOf, thumbVoteAtTable } from '#domains/board/model/tables'
import { countedIdsForThumbVote } from '#domains/board/rules/thumb-vote'
import { nextTimers } from '#domains/board/view/next-timer'
import { applyPatch, diffViews } from '#domains/board/view/patch'
import { sortTopicsForTable, tableLabelOf, viewForTable } from '#domains/board/view/single-table-view'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  answer,
  by,
  type CommandDraft,
  command,
  discussingTea,
  minutes,
  noon,
  site,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'

const [ana, bo, cy, di, mo] = [by('ana'), by('bo'), by('cy'), by('di'), by('mo')]
const all = (board: Board, ...steps: [ReturnType<typeof by>, CommandDraft][]) =>
  steps.reduce((next, [who, order]) => act(next, who, order), board)
const sit = (table: number): CommandDraft => ({ type: 'sit', table })
const tables = (count: number): CommandDraft => ({ type: 'set-tables', count })
const start = (topicId: string, table: number): CommandDraft => ({
  type: 'start-topic',
  id: `box-${topicId}`,
  topicId,
  table,
})
const finish = (topicId: string): CommandDraft => ({ type: 'finish-topic', timeboxId: `box-${topicId}` })
const thumb = (topicId: string): CommandDraft => ({ type: 'thumb', timeboxId: `box-${topicId}`, value: 'up' })
const hand = (topicId: string, participantId: string): CommandDraft => ({ type: 'raise-hand', topicId, participantId })
const topicsRunning = (board: Board) => runningTopicsOf(board).map(({ table, topicId }) => [table, topicId])
const undoAt = (board: Board, table: number): CommandDraft => ({
  type: 'undo',
  actId: viewBoard(board, 'participant').tables?.[table - 1]?.undoable ?? 'none',
})
const undoOf = (board: Board, kind: string): CommandDraft => ({
  type: 'undo',
  actId: [...board.acts.values()].findLast((one) => one.kind === kind)?.id ?? 'none',
})

/** Ana (Tea) is at table 1, Bo (Naps) and Di at table 2, Cy (Cats) at table 3. Mo has no table. */
function seated(changes: Partial<Settings> = {}): Board {
  return all(
    withTopics(aBoard(changes)),
    [site, { type: 'join', participantId: 'cy', personId: null, name: 'Cy' }],
    [site, { type: 'join', participantId: 'di', personId: null, name: 'Di' }],
    [cy, { type: 'propose', id: 'cats', title: 'Cats', details: '' }],
    [mo, tables(3)],
    [ana, sit(1)],
    [bo, sit(2)],
    [di, sit(2)],
    [cy, sit(3)],
  )
}
const ready = (board = seated()) => act(board, mo, { type: 'set-phase', phase: 'discussing' })
const talking = (board = ready()) => all(board, [ana, start('tea', 1)], [bo, start('naps', 2)], [cy, start('cats', 3)])

/** Time is up at every table. */
function thumbing(board = talking()): Board {
  const endsAt = noon + minutes(5)
  return runningTopicsOf(board).reduce((next, { timebox: { id: timeboxId } }) => {
    const countedIds = countedIdsForThumbVote(next, timeboxId, [...next.participants.keys()])
    return act(next, site, { type: 'time-up', timeboxId, endsAt, countedIds }, endsAt)
  }, board)
}

describe('topics', () => {
  it('run at one table, and a second one is told where', () => {
    const board = act(ready(), bo, start('tea', 2))
    expect(decide(board, command(board, { ...start('tea', 3), id: 'other' }), cy, noon)).toMatchObject({
      failure: { code: 'topic-elsewhere', message: 'Table 2 is already discussing the topic you chose.' },
    })
    expect(answer(act(board, bo, finish('tea')), cy, start('tea', 3))).toBe('topic-not-open')
  })

  it('go on at table 1 if the room is split meanwhile, with their hands', () => {
    const before = act(discussingTea(), ana, hand('tea', 'ana'))
    const shown = viewBoard(all(before, [mo, tables(2)], [ana, sit(1)]), 'participant')
    expect(shown.tables).toMatchObject([{ current: before.current, hands: 1, people: 1 }, { current: null }])
    expect(shown.topics.find(({ id }) => id === 'tea')?.table).toBe(1)
  })

  it('end without touching the hands, speaker and timer of other tables', () => {
    const busy = all(
      talking(),
      [ana, hand('tea', 'ana')],
      [di, hand('naps', 'di')],
      [di, { type: 'call-on', topicId: 'naps', participantId: 'bo' }],
    )
    const board = act(busy, ana, finish('tea'))
    expect(tableStateOf(board, 2)).toEqual({ current: tableStateOf(busy, 2).current, speakerId: 'bo' })
    expect(viewBoard(board, 'participant').people.filter((one) => one.hand)).toMatchObject([{ id: 'di', hand: 1 }])
  })

  it('keep the room from voting again, and can’t be removed or merged, at any table', () => {
    const board = act(ready(), cy, start('cats', 3))
    expect(answer(board, mo, { type: 'set-phase', phase: 'voting' })).toBe('topic-in-progress')
    expect(answer(board, mo, { type: 'remove-topic', topicId: 'cats' })).toBe('topic-in-progress')
    expect(answer(board, mo, { type: 'merge-topics', topicId: 'cats', intoId: 'tea' })).toBe('topic-not-open')
    expect(answer(board, mo, { type: 'merge-topics', topicId: 'tea', intoId: 'cats' })).toBe('topic-not-open')
  })

  it('are parked at their table alone', () => {
    expect(topicsRunning(act(talking(), mo, { type: 'park-topic', topicId: 'naps' }))).toEqual([
      [1, 'tea'],
      [3, 'cats'],
    ])
  })

  it('all end when the board closes, and all return with undo', () => {
    const closed = act(talking(), mo, { type: 'set-phase', phase: 'closed' })
    expect(viewBoard(closed, 'public').topics).toMatchObject([
      { id: 'tea', table: 1, discussedOrder: 1 },
      { id: 'naps', table: 2, discussedOrder: 2 },
      { id: 'cats', table: 3, discussedOrder: 3 },
    ])
    const back = act(closed, mo, undoOf(closed, 'phase-closed'))
    expect(runningTopicsOf(back)).toEqual(runningTopicsOf(talking()))
    expect(viewBoard(back, 'public').tables?.map(({ people }) => people)).toEqual([1, 2, 1])
  })

  it('run on when their author moves or is removed, and when their table empties', () => {
    const board = all(talking(), [bo, sit(1)], [mo, { type: 'remove-participant', participantId: 'cy', words: true }])
    expect(topicsRunning(board)).toEqual(topicsRunning(talking()))
    expect(nextTimers(board)).toHaveLength(3)
    const round = thumbVoteAtTable(thumbing(board), 3)
    expect(round).toMatchObject({ headCount: 0 })
    const endsAt = round?.endsAt ?? 0
    expect(answer(thumbing(board), site, { type: 'round-up', roundId: 'box-cats', endsAt }, endsAt)).toMatchObject([
      { outcome: 'undecided', table: 3 },
    ])
  })
})

describe('thumbs and hands', () => {
  it('have a quorum for each table, in which people without a table neither count nor vote', () => {
    expect(viewBoard(thumbing(), 'public').tables?.map(({ round }) => round?.headCount)).toEqual([1, 2, 1])
    expect(answer(thumbing(), mo, thumb('tea'))).toBe('no-table-yet')
  })

  it('don’t wait for someone who moves to another table, or let them vote in another’s place there', () => {
    const board = all(thumbing(), [bo, thumb('naps')], [di, sit(3)], [di, thumb('cats')])
    const [, left, joined] = viewBoard(board, 'public').tables ?? []
    expect(left?.round).toMatchObject({ thumbs: 1, headCount: 1, endsAt: noon + minutes(5) + 2_000 })
    expect(joined?.round).toMatchObject({ thumbs: 1, headCount: 2, endsAt: noon + minutes(5) + 20_000 })
  })

  it('count once for someone who moves during a vote', () => {
    const moved = all(thumbing(), [di, thumb('naps')], [di, sit(3)])
    expect(privateViewOfParticipant(moved, 'di', false)?.thumb).toBeNull()
    const board = act(moved, di, thumb('cats'))
    expect(viewBoard(board, 'public').tables?.map(({ round }) => round?.thumbs)).toEqual([0, 0, 1])
    expect(privateViewOfParticipant(board, 'di', false)?.thumb).toBe('up')
  })

  it('are refused for another table, also from a moderator and after a move', () => {
    const board = act(thumbing(), di, sit(3))
    expect(answer(board, di, thumb('naps'))).toBe('other-table')
    expect(answer(board, di, hand('naps', 'di'))).toBe('other-table')
    expect(answer(act(board, mo, sit(1)), mo, thumb('naps'))).toBe('other-table')
    expect(answer(board, bo, { type: 'call-on', topicId: 'naps', participantId: 'di' })).toBe('sits-elsewhere')
  })

  it('stay behind when someone moves, also if their old table undoes something', () => {
    const up = all(talking(), [di, { type: 'call-on', topicId: 'naps', participantId: 'di' }], [di, hand('naps', 'di')])
    const finished = all(up, [bo, finish('naps')], [di, sit(3)])
    for (const board of [act(up, di, sit(3)), act(finished, bo, undoAt(finished, 2))]) {
      expect(tableStateOf(board, 2)).toMatchObject({ current: { topicId: 'naps' }, speakerId: null })
      expect(board.participants.get('di')?.handAt).toBeNull()
    }
  })
})

describe('undo', () => {
  it('works at one table after another has acted', () => {
    const board = all(talking(), [ana, finish('tea')], [bo, finish('naps')])
    expect(topicsRunning(act(board, ana, undoAt(board, 1)))).toEqual([
      [1, 'tea'],
      [3, 'cats'],
    ])
    expect(answer(board, ana, undoAt(board, 2))).toBe('other-table')
  })

  it('resumes the paused timer of its own table', () => {
    const paused = act(talking(), bo, { type: 'pause-timebox', timeboxId: 'box-naps' })
    const board = act(paused, bo, undoAt(paused, 2), noon + minutes(1))
    expect(runningTopicsOf(board).map(({ timebox }) => timebox.endsAt)).toEqual(
      [5, 6, 5].map((at) => noon + minutes(at)),
    )
  })

  it('waits for a later act on the whole board, which only moderators undo', () => {
    const board = act(talking(), mo, { type: 'lock-board' })
    expect(answer(board, cy, undoOf(board, 'start-topic'))).toBe('not-the-last-act')
    expect(answer(board, cy, undoOf(board, 'lock-board'))).toBe('not-moderator')
  })

  it('never takes back the split or the phase under a running topic, however many acts came since', () => {
    let board = act(ready(), bo, start('naps', 2))
    const more: CommandDraft = { type: 'extend-timebox', timeboxId: 'box-naps', seconds: 1 }
    for (let turn = 0; turn < 20; turn++) board = act(board, bo, more)
    for (let turn = 0; turn < 20; turn++) board = act(board, bo, undoAt(board, 2))
    expect(topicsRunning(board)).toEqual([[2, 'naps']])
    for (const kind of ['phase-discussing', 'set-tables'])
      expect(answer(board, mo, undoOf(board, kind))).toBe('not-the-last-act')
  })

  it('remains for a quiet table beside a busy one', () => {
    let board = talking()
    for (let turn = 0; turn < 30; turn++)
      board = act(board, bo, { type: 'extend-timebox', timeboxId: 'box-naps', seconds: 1 })
    expect(tableStateOf(act(board, cy, undoAt(board, 3)), 3).current).toBeNull()
  })
})

describe('the number of tables', () => {
  it('can’t drop below a table with a running topic', () => {
    expect(answer(talking(), mo, tables(2))).toBe('table-in-use')
  })

  it('asks the people of a removed table again', () => {
    const board = all(talking(), [cy, finish('cats')], [mo, tables(2)])
    expect(viewBoard(board, 'participant').people.map(({ table }) => table)).toEqual([1, 2, undefined, undefined, 2])
    expect(answer(board, cy, sit(3))).toBe('no-such-table')
    expect(answer(board, mo, start('cats', 3))).toBe('no-such-table')
  })

  it('can go back to one, also for readers who follow by patches', () => {
    const before = viewBoard(seated(), 'participant')
    const after = viewBoard(act(seated(), mo, tables(1)), 'participant')
    expect(JSON.stringify(after)).not.toContain('"table')
    expect(applyPatch(before, JSON.parse(JSON.stringify(diffViews(before, after))))).toStrictEqual(after)
  })
})

describe('a guest', () => {
  it('runs their own table, and nothing else', () => {
    const board = talking()
    expect(answer(board, di, finish('naps'))).toMatchObject([{ type: 'topic-finished', table: 2 }])
    expect(answer(board, di, finish('cats'))).toBe('other-table')
    const forModerators: CommandDraft[] = [
      { type: 'set-phase', phase: 'closed' },
      { type: 'hide', what: 'topic', targetId: 'naps' },
      { type: 'park-topic', topicId: 'naps' },
      { type: 'remove-participant', participantId: 'bo' },
      tables(4),
    ]
    for (const order of forModerators) expect(answer(board, di, order)).toBe('not-moderator')
  })

  it('runs nothing without a table, or when there is only one', () => {
    const late = act(ready(), site, { type: 'join', participantId: 'ed', personId: null, name: 'Ed' })
    expect(answer(late, by('ed'), start('tea', 1))).toBe('no-table-yet')
    expect(answer(act(ready(), mo, tables(1)), ana, start('tea', 1))).toBe('tables-rejoined')
    expect(answer(act(ready(), mo, tables(1)), ana, finish('tea'))).toBe('tables-rejoined')
    expect(answer(withTopics(), ana, start('tea', 1))).toBe('not-moderator')
    expect(answer(withTopics(), ana, sit(1))).toBe('no-such-table')
  })

  it.each(['person-new', 'person-bo'])('keeps their table when they sign in as %s', (personId) => {
    const board = act(seated(), site, { type: 'claim-guest', guestId: 'cy', personId, name: 'Cy' })
    expect([...board.participants.values()].find((one) => one.personId === personId)?.table).toBe(3)
  })
})

describe('a table’s queue', () => {
  const queueAt = (board: Board, table: number) =>
    sortTopicsForTable(viewBoard(board, 'participant'), table).topics.map(({ id, elsewhere }) => [id, elsewhere])

  it('starts with the topics of its people, and follows whoever introduces one', () => {
    expect(queueAt(seated(), 3)).toEqual([
      ['cats', undefined],
      ['tea', 1],
      ['naps', 2],
    ])
    const introduced = act(seated(), cy, { type: 'offer-intro', topicId: 'naps' })
    expect(queueAt(introduced, 3).at(0)).toEqual(['naps', undefined])
  })

  it.each([{ chathamHouse: true }, { authorsHidden: true }, { topicsHidden: true }])(
    'stays the same when an author moves, with %o',
    (changes) => {
      const board = seated(changes)
      for (const table of [1, 2, 3]) expect(queueAt(act(board, cy, sit(1)), table)).toEqual(queueAt(board, table))
    },
  )

  const firstOf = (board: Board, table: number) => queueAt(board, table)[0]?.[0]

  it('gets its share of the topics without a visible author, by votes, wherever the authors sit', () => {
    const voted = act(seated({ chathamHouse: true }), ana, { type: 'vote', topicId: 'cats' })
    const swapped = all(voted, [cy, sit(1)], [ana, sit(3)])
    for (const board of [ready(voted), ready(swapped)])
      expect([1, 2, 3].map((table) => firstOf(board, table))).toEqual(['cats', 'tea', 'naps'])
  })

  it('keeps its share when another table starts a topic, and gets none while it is empty', () => {
    const board = ready(seated({ chathamHouse: true }))
    const queuesOf = (one: Board) =>
      Object.fromEntries(viewBoard(one, 'public').topics.map(({ id, queue }) => [id, queue]))
    expect(queuesOf(act(board, ana, start('tea', 1)))).toEqual({ tea: undefined, naps: 2, cats: 3 })
    expect(queuesOf(act(board, ana, sit(2)))).toEqual({ tea: 2, naps: 3, cats: 2 })
  })

  it('keeps its share when the author of another topic sits down', () => {
    const topic = (id: string) => ({ type: 'propose', id, title: id, details: '' }) as const
    const board = ready(all(seated(), [mo, topic('late')], [di, { ...topic('pay'), anonymous: true }]))
    const tableOfPay = (one: Board) => viewBoard(one, 'public').topics.find(({ id }) => id === 'pay')?.queue
    expect([tableOfPay(board), tableOfPay(act(board, mo, sit(3)))]).toEqual([2, 2])
  })

  it('offers each table a different first topic, even if all authors sit together', () => {
    const board = ready(all(seated(), [bo, sit(1)], [cy, sit(1)], [mo, sit(3)]))
    const [first = '', second = '', third] = [1, 2, 3].map((table) => String(firstOf(board, table)))
    expect([first, second, third].toSorted()).toEqual(['cats', 'naps', 'tea'])
    expect(firstOf(act(board, ana, start(first, 1)), 3)).toBe(third)
    expect(firstOf(act(board, di, start(second, 2)), 3)).toBe(third)
  })

  it('is the same on the wall and for moderators', () => {
    const board = ready(act(seated(), di, { type: 'propose', id: 'pay', title: 'Pay', details: '', anonymous: true }))
    for (const kind of ['public', 'moderator'] as const)
      expect(sortTopicsForTable(viewBoard(board, kind), 2).topics.map(({ id, elsewhere }) => [id, elsewhere])).toEqual(
        queueAt(board, 2),
      )
  })

  it('has an anonymous topic wherever its author sits, until the discussion begins', () => {
    const board = act(seated(), di, { type: 'propose', id: 'pay', title: 'Pay', details: '', anonymous: true })
    for (const table of [1, 2, 3]) expect(queueAt(board, table)).toContainEqual(['pay', undefined])
  })
})

describe('views', () => {
  it('show one table in the shape of a whole board', () => {
    const board = all(thumbing(), [ana, hand('tea', 'ana')], [di, hand('naps', 'di')])
    const shown = viewForTable(viewBoard(board, 'participant'), 2)
    expect(shown).toMatchObject({ current: { topicId: 'naps' }, round: { topicId: 'naps' }, counts: { hands: 1 } })
    expect(shown.people.filter((one) => one.hand)).toMatchObject([{ id: 'di', hand: 1 }])
  })

  it('don’t change with hidden votes, wherever the voter sits', () => {
    const voting = act(seated(), mo, { type: 'set-phase', phase: 'voting' })
    const shown = (topicId: string) =>
      viewBoard(all(voting, [di, { type: 'vote', topicId }], [di, sit(3)]), 'moderator')
    expect(shown('tea')).toEqual(shown('cats'))
  })

  it('don’t say who sat where once the board is closed or its event is canceled', () => {
    const open = act(talking(), ana, { type: 'call-on', topicId: 'tea', participantId: 'ana' })
    const closed = act(open, mo, { type: 'set-phase', phase: 'closed' })
    for (const shown of [viewBoard(closed, 'moderator'), viewBoard(open, 'moderator', true)]) {
      expect(shown).not.toHaveProperty('tables')
      expect(shown.speakerId).toBeNull()
      expect(shown.people.filter((one) => 'table' in one)).toEqual([])
      expect(shown.acts.filter(({ table }) => table).map((one) => one.by)).toEqual([null, null, null])
    }
  })

  it('and the log have no word of tables on a board that was never split', () => {
    const board = votingOnTea()
    const events = decide(board, command(board, { type: 'finish-topic' }), mo, noon)
    const shown = [viewBoard(board, 'moderator'), privateViewOfParticipant(board, 'ana', false), events]
    expect(events.ok).toBe(true)
    expect(JSON.stringify(shown)).not.toMatch(/table/i)
  })
})

describe('a table’s name', () => {
  const name = (table: number, text: string | null): CommandDraft => ({ type: 'name-table', table, name: text })
  const labelsOf = (board: Board) => [1, 2, 3].map((table) => tableLabelOf(viewBoard(board, 'public'), table))

  it('is given and removed by a moderator, for a table that exists', () => {
    const named = act(seated(), mo, name(3, 'Online'))
    expect(labelsOf(named)).toEqual(['Table 1', 'Table 2', 'Table 3: Online'])
    expect(labelsOf(act(named, mo, name(3, null)))).toEqual(['Table 1', 'Table 2', 'Table 3'])
    expect([answer(named, cy, name(3, 'Ours')), answer(named, mo, name(4, 'Hall'))]).toEqual([
      'not-moderator',
      'no-such-table',
    ])
  })

  it('outlasts the board’s close, and does not end a table’s undo', () => {
    const named = act(talking(), mo, name(2, 'Window'))
    expect([...named.acts.values()].at(-1)).toMatchObject({ kind: 'name-table', by: 'mo' })
    expect(topicsRunning(act(named, bo, undoAt(named, 2)))).toHaveLength(2)
    expect(labelsOf(act(named, mo, { type: 'set-phase', phase: 'closed' }))[1]).toBe('Table 2: Window')
  })
})
