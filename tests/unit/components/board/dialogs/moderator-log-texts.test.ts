import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { logEntryText } from '#components/board/dialogs/moderator-log-texts.ts'
import { buildBoardLookupMaps } from '#components/board/live/board-lookup-maps.ts'
import type { BoardView } from '#domains/board/view/view'
import { viewBoard } from '#domains/board/view/view'
import { act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { aHistory, play } from '#tests/unit/board/histories'

const spoken = (shown: BoardView, meId?: string) =>
  shown.acts.map((one) => logEntryText(one, buildBoardLookupMaps(shown), meId).replace(/[\u2068\u2069]/g, ''))

it('has a sentence for every act of random histories', async () => {
  await fc.assert(
    fc.property(aHistory, (history) => {
      for (const { kind } of play(history).board.acts.values())
        expect(logEntryText({ kind, by: null, target: null }, { topics: new Map(), people: new Map() })).not.toBe(
          'A moderator did something',
        )
    }),
    { numRuns: 60 },
  )
})

it('says that a line was removed', () => {
  const line = act(discussingTea(), by('ana'), {
    type: 'add-line',
    id: 'line',
    topicId: 'tea',
    kind: 'note',
    text: 'x',
  })
  const board = act(line, by('mo'), { type: 'remove-line', lineId: 'line' })
  expect(spoken(viewBoard(board, 'participant')).at(-1)).toBe('Mo removed a note')
})

it('names topics and people only if this viewer may see them', () => {
  const board = act(discussingTea(), by('mo'), { type: 'remove-participant', participantId: 'bo' })
  expect(spoken(viewBoard(board, 'participant'))).toEqual([
    'Mo started the discussion',
    'Mo started “Tea”',
    'Mo removed someone from the board',
  ])
  expect(spoken(viewBoard(board, 'moderator'), 'mo').slice(1)).toEqual([
    'You started “Tea”',
    'You removed someone from the board',
  ])
  expect(spoken(viewBoard(board, 'public')).slice(1)).toEqual([
    'A moderator started “Tea”',
    'A moderator removed someone from the board',
  ])
})

it('names both topics of a merge, also after they were separated', () => {
  const merged = act(withTopics(), by('mo'), { type: 'merge-topics', topicId: 'tea', intoId: 'naps' })
  const apart = act(merged, by('mo'), { type: 'unmerge-topic', topicId: 'tea' })
  for (const board of [merged, apart])
    expect(spoken(viewBoard(board, 'moderator'), 'mo')[0]).toBe('You merged “Tea” with “Naps”')
})

it('uses the same verbs for “you” as for a name', () => {
  for (const kind of ['take-over', 'carry-topic', 'carry-topics'] as const) {
    const act = { kind, by: 'mo', target: null }
    const named = buildBoardLookupMaps(viewBoard(discussingTea(), 'moderator'))
    const [you, mo] = [logEntryText(act, named, 'mo'), logEntryText(act, named)].map((text) =>
      text.replace(/[\u2068\u2069]/g, ''),
    )
    expect(you?.replace('You', 'Mo')).toBe(mo)
    expect(you).toMatch(/^You (?:took|carried) /)
  }
})

it('shortens a title on request, so that the sentence keeps its end', () => {
  const index = { topics: new Map([['mesh', { title: 'Do we need a service mesh?' }]]), people: new Map() }
  const text = logEntryText({ kind: 'carry-topic', by: 'mo', target: 'mesh' }, index as never, 'mo', 18)
  expect(text.replace(/[\u2068\u2069]/g, '')).toBe('You carried “Do we need a…” over')
})
