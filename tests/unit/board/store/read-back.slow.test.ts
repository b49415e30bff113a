import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { applyEvents, decide } from '#domains/board/decide/decide'
import type { Board, Id, Round } from '#domains/board/model/state'
import { boardFromRows, flattenedColumnsOf, type StoredBoardRow } from '#domains/board/store/board-row-mapping'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { withoutWords } from '#tests/support/board/replay'
import { act, by, votingOnTea, withTopics } from '#tests/unit/board/boards'
import { aHistory, play } from '#tests/unit/board/histories'

/** JSON as jsonb returns it: fields are sorted by length, then alphabetically. */
function asJsonb(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asJsonb)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).toSorted(([a], [b]) => a.length - b.length || (a < b ? -1 : 1))
  return Object.fromEntries(fields.map(([key, inner]) => [key, asJsonb(inner)]))
}

type Nested<V> = ReadonlyMap<Id, ReadonlyMap<Id, V>>

/** Rows in an arbitrary order. */
const cells = <V>(nested: Nested<V>): [Id, Id, V][] =>
  [...nested]
    .flatMap(([outer, inner]) => [...inner].map(([id, value]): [Id, Id, V] => [outer, id, value]))
    .toSorted(([, , a], [, , b]) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
    .toReversed()

/** The board as another process reads it from the database: votes and thumbs in any order, and undo data as jsonb. */
function readBack(board: Board): Board {
  const {
    settings,
    clock: _c,
    deputy: _d,
    current: _n,
    otherTables: _t,
    topics,
    ballots,
    merged,
    rounds,
    lines,
    participants,
    acts,
    ...own
  } = board
  const byPosition = <T extends { position: number }>(rows: ReadonlyMap<Id, T>) =>
    [...rows.values()].toSorted((a, b) => a.position - b.position)
  const found: Omit<StoredBoardRow, 'status' | 'now' | 'joinCode' | 'meeting' | 'revision'> = {
    own,
    settings,
    parts: asJsonb(flattenedColumnsOf(board)) as StoredBoardRow['parts'],
    topics: byPosition(topics),
    votes: cells(ballots),
    merged: cells(merged).map(([topicId, id, { moved, released }]) => [topicId, id, moved, released]),
    rounds: [...rounds.values()]
      .map(({ thumbs: _thumbs, ...round }) => round)
      .toSorted((a, b) => a.openedAt - b.openedAt || (a.id < b.id ? -1 : 1)),
    thumbs: cells(new Map([...rounds].map(([id, { thumbs }]) => [id, thumbs]))),
    lines: byPosition(lines),
    // On a real board, no two people join at the same instant (lib/domains/board/write/command-batch.ts). Here they may.
    participants: [...participants.values()].toSorted((a, b) => a.joinedAt - b.joinedAt),
    acts: byPosition(acts).map((done) => ({ ...done, undo: asJsonb(done.undo) as typeof done.undo })),
  }
  return boardFromRows(JSON.parse(JSON.stringify(found)) as StoredBoardRow)
}

/** What each viewer sees, in bytes. Private parts are sorted by participant, since their order does not matter. */
const shown = (board: Board) => [
  ...(['public', 'participant', 'moderator'] as const).map((kind) => JSON.stringify(viewBoard(board, kind))),
  ...[...board.participants.keys()]
    .toSorted()
    .map((id) => JSON.stringify(privateViewOfParticipant(board, id, id === 'p0'))),
]

it('shows everyone the same bytes, whichever process serves them', async () => {
  let named = 0
  await fc.assert(
    fc.property(aHistory, (history) => {
      const open = { ...history.settings, votesNamed: true, votesHidden: false }
      for (const { after, events } of play({ ...history, settings: open }).steps) {
        if (!events) continue
        const here = shown(after)
        expect(shown(readBack(after))).toEqual(here)
        if (here[1]?.match(/"voters":\["p\d","/)) named += 1
      }
    }),
    { numRuns: 150 },
  )
  expect(named).toBeGreaterThan(100)
})

it('lists votes that were given back in the order of topics, not of merging', () => {
  const cats = act(withTopics(), by('bo'), { type: 'propose', id: 'cats', title: 'Cats', details: '' })
  const voted = ['tea', 'naps', 'cats'].reduce((on, topicId) => act(on, by('ana'), { type: 'vote', topicId }), cats)
  const board = ['cats', 'naps'].reduce(
    (on, topicId) => act(on, by('mo'), { type: 'merge-topics', topicId, intoId: 'tea' }),
    voted,
  )
  for (const one of [board, readBack(board)])
    expect(privateViewOfParticipant(one, 'ana', false)?.released.map(({ topicId }) => topicId)).toEqual([
      'naps',
      'cats',
    ])
})

it('picks the same Roman vote as the last one if two were opened in the same millisecond', () => {
  const board = votingOnTea()
  const [round] = board.rounds.values()
  const two = (ids: string[]) => new Map(ids.map((id) => [id, { ...round, id } as Round]))
  for (const current of [null, board.current]) {
    const shown = [two(['box', 'other']), two(['other', 'box'])].map((rounds) =>
      viewBoard({ ...board, current, rounds }, 'public'),
    )
    expect(shown.map(({ round: last }) => last?.id)).toEqual(current ? ['box', 'box'] : ['other', 'other'])
  }
})

it('undoes acts of another process with the same result', async () => {
  let undone = 0
  await fc.assert(
    fc.property(aHistory, (history) => {
      for (const { after, now, events } of play(history).steps) {
        const last = [...after.acts.values()].findLast((one) => !one.undone)
        if (!events || !last?.undo) continue
        const undo = { type: 'undo', id: 'undo', actId: last.id } as const
        const [here, there] = [after, readBack(after)].map((board) => {
          const decided = decide(board, undo, { id: 'p0', moderator: true }, now)
          return decided.ok ? withoutWords(applyEvents(board, decided.value, now)) : decided.failure.code
        })
        expect(there).toEqual(here)
        if (typeof here === 'object') undone += 1
      }
    }),
    { numRuns: 150 },
  )
  expect(undone).toBeGreaterThan(200)
})
