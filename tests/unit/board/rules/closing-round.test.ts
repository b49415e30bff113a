import { describe, expect, it } from 'vitest'
import { boardCommand } from '#domains/board/model/schema'
import type { Board, Settings } from '#domains/board/model/state'
import { CLOSING_ROUND_MS } from '#domains/board/rules/after-meeting'
import { diffViews } from '#domains/board/view/patch'
import { isClosingRoundOpen, takeawaysOf } from '#domains/board/view/takeaways'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { boardToCsv, boardToMarkdown, exportedBoardOf } from '#domains/export/rules-board'
import { boardCopy } from '#domains/export/schema'
import { newId } from '#lib/ids'
import { aBoard, act, answer, by, discussingTea, noon, site, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const close = (board: Board) => act(board, mo, { type: 'set-phase', phase: 'closed' })
const closed = (settings: Partial<Settings> = {}) => close(discussingTea(withTopics(aBoard(settings))))
const say = (board: Board, who: string, text: string) => act(board, by(who), { type: 'set-takeaway', id: text, text })
const undo = (board: Board) => act(board, mo, { type: 'undo', actId: viewBoard(board, 'moderator').undoable ?? '' })
const texts = (board: Board) => viewBoard(board, 'participant').closing?.map(({ text }) => text)
const brew = { type: 'set-takeaway', text: 'Brew' } as const
const takeBack = { type: 'remove-takeaway' } as const

describe('a topic’s takeaway on a closed board', () => {
  const green = { type: 'add-topic-takeaway', id: 'green', topicId: 'tea', text: 'Green' } as const

  it('is a note on that topic, beside others’ answers and the writer’s own takeaway', () => {
    const board = act(act(say(closed(), 'ana', 'Brew'), ana, green), bo, { ...green, id: 'black', text: 'Black' })

    expect(viewBoard(board, 'participant').lines).toEqual([
      { id: 'green', topicId: 'tea', kind: 'takeaway', text: 'Green', authorId: 'ana' },
      { id: 'black', topicId: 'tea', kind: 'takeaway', text: 'Black', authorId: 'bo' },
    ])
    expect(texts(board)).toEqual(['Brew'])
  })

  it('is taken for a day after closing', () => {
    const last = noon + CLOSING_ROUND_MS

    expect(answer(discussingTea(), ana, green)).toBe('not-closed')
    expect(answer(closed(), ana, green, last)).toHaveLength(1)
    expect(answer(closed(), ana, green, last + 1)).toBe('closing-round-over')
  })

  it('needs a topic that was discussed and is not hidden', () => {
    const hidden = act(closed(), mo, { type: 'hide', what: 'topic', targetId: 'tea' })

    expect(answer(closed(), ana, { ...green, topicId: 'naps' })).toBe('not-discussed')
    expect(answer(closed(), ana, { ...green, topicId: 'gone' })).toBe('no-such-topic')
    expect(answer(hidden, ana, green)).toBe('hidden-by-moderator')
  })

  it('has the limits of a note', () => {
    const error = (text: string) =>
      boardCommand.safeParse({ ...green, id: newId(), topicId: newId(), text }).error?.issues[0]?.message
    expect(error(' ')).toBe('The takeaway is missing.')
    expect(error('x'.repeat(501))).toMatch(/500/)

    let full = closed()
    for (let made = 0; made < 100; made++) full = act(full, ana, { ...green, id: `answer ${made}` })
    expect(answer(full, ana, green)).toBe('too-many-lines')
  })

  const remove = { type: 'remove-line', lineId: 'green' } as const

  it('can be removed by its author for a day, without an entry in the log', () => {
    const board = act(closed(), ana, green)
    const last = noon + CLOSING_ROUND_MS
    const removed = act(board, ana, remove, last)

    expect(removed.lines.size).toBe(0)
    expect(removed.acts).toBe(board.acts)
    expect(answer(board, ana, remove, last + 1)).toBe('board-closed')
    for (const other of [bo, mo]) expect(answer(board, other, remove)).toBe('board-closed')
  })

  it('can be removed like any other line of its author, unless it is hidden', () => {
    const written = (kind: 'takeaway' | 'decision' | 'note' | 'action') =>
      close(act(discussingTea(), ana, { ...green, type: 'add-line', kind }))
    const hidden = act(written('takeaway'), mo, { type: 'hide', what: 'line', targetId: 'green' })

    for (const kind of ['takeaway', 'decision', 'note', 'action'] as const) {
      expect(answer(written(kind), ana, remove)).toMatchObject([{ type: 'line-removed' }])
      expect(answer(written(kind), mo, remove)).toBe('board-closed')
    }
    expect(answer(hidden, ana, remove)).toBe('hidden-by-moderator')
  })

  it('can be hidden, and does not keep the board from being reopened', () => {
    const board = act(closed(), ana, green)

    expect(
      takeawaysOf(viewBoard(act(board, mo, { type: 'hide', what: 'line', targetId: 'green' }), 'moderator')).topics,
    ).toEqual([])
    expect(viewBoard(undo(board), 'participant')).toMatchObject({
      current: { topicId: 'tea' },
      lines: [{ text: 'Green' }],
    })
  })
})

describe('the closing round', () => {
  it('takes one takeaway from each person, which they can change and take back', () => {
    const board = say(say(say(closed(), 'ana', 'Brew'), 'bo', 'Nap'), 'ana', 'Steep')
    expect(viewBoard(board, 'participant')).toMatchObject({
      lines: [],
      closing: [
        { id: 'Brew', text: 'Steep', authorId: 'ana' },
        { id: 'Nap', text: 'Nap', authorId: 'bo' },
      ],
    })
    expect(privateViewOfParticipant(board, 'ana', false)?.takeaway).toEqual({ id: 'Brew', text: 'Steep' })
    expect(texts(act(board, ana, takeBack))).toEqual(['Nap'])
    expect(answer(board, mo, takeBack)).toBe('no-such-line')
  })

  it('adds no field to the views while it is empty', () => {
    const board = act(say(closed(), 'ana', 'Brew'), ana, takeBack)
    expect(viewBoard(board, 'moderator')).not.toHaveProperty('closing')
    expect(privateViewOfParticipant(board, 'ana', false)).not.toHaveProperty('takeaway')
  })

  it('sends readers only the takeaway that changed', () => {
    const one = say(closed(), 'ana', 'Brew')
    expect(
      JSON.stringify(diffViews(viewBoard(one, 'public'), viewBoard(say(one, 'bo', 'Nap'), 'public'))),
    ).not.toContain('Brew')
  })

  it('lasts for a day after closing; taking back has no limit', () => {
    const [board, last] = [say(closed(), 'ana', 'Brew'), noon + CLOSING_ROUND_MS]
    expect(answer(discussingTea(), bo, brew)).toBe('not-closed')
    expect(answer(board, bo, brew, last)).toHaveLength(1)
    expect(answer(board, ana, brew, last + 1)).toBe('closing-round-over')
    expect(answer(board, ana, takeBack, last + 1)).toHaveLength(1)
    expect([last, last + 1].map((now) => isClosingRoundOpen(viewBoard(board, 'public'), now))).toEqual([true, false])
    expect(isClosingRoundOpen(viewBoard(discussingTea(), 'public'), noon)).toBe(false)
    expect(isClosingRoundOpen(viewBoard(board, 'public', true), noon)).toBe(false)
  })

  it('refuses an empty or overlong text, and counts toward the limit of notes', () => {
    const error = (text: string) => boardCommand.safeParse({ ...brew, id: newId(), text }).error?.issues[0]?.message
    expect(error(' ')).toBe('The takeaway is missing.')
    expect(error('x'.repeat(501))).toMatch(/500/)
    let full = withTopics()
    for (let made = 0; made < 100; made++)
      full = act(full, ana, { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Hot' })
    expect(answer(close(full), ana, brew)).toBe('too-many-lines')
  })

  it('has the readers of the notes, and names no one in public or under the Chatham House Rule', () => {
    const hidden = say(closed({ notesHidden: true }), 'ana', 'Brew')
    for (const kind of ['public', 'onlooker'] as const)
      expect(JSON.stringify(viewBoard(hidden, kind))).not.toContain('Brew')
    expect(texts(hidden)).toEqual(['Brew'])
    const unnamed = [{ id: 'Brew', text: 'Brew' }]
    expect(viewBoard(say(closed(), 'ana', 'Brew'), 'public').closing).toEqual(unnamed)
    expect(viewBoard(say(closed({ chathamHouse: true }), 'ana', 'Brew'), 'moderator').closing).toEqual(unnamed)
  })

  it('lets a moderator hide a takeaway, which its author then cannot replace', () => {
    const board = act(say(closed(), 'ana', 'Rude'), mo, { type: 'hide', what: 'line', targetId: 'Rude' })
    expect(texts(board)).toEqual(['Hidden by a moderator'])
    expect(takeawaysOf(viewBoard(board, 'moderator')).closing).toEqual([])
    expect([brew, takeBack].map((order) => answer(board, ana, order))).toEqual(Array(2).fill('hidden-by-moderator'))
  })

  it('keeps its takeaways when the board is reopened, and makes no other notes of them', () => {
    const open = undo(say(closed(), 'ana', 'Brew'))
    expect(answer(open, ana, { type: 'edit-line', lineId: 'Brew', kind: 'action', text: 'Do' })).toBe('no-such-line')
    expect(texts(say(close(open), 'ana', 'Steep'))).toEqual(['Steep'])
  })

  it('loses the takeaway of someone who is removed or deleted with their texts', () => {
    const board = say(closed(), 'ana', 'Brew')
    const removed = act(undo(board), mo, { type: 'remove-participant', participantId: 'ana', words: true })
    expect(texts(removed)).toBeUndefined()
    expect(answer(close(removed), ana, brew)).toBe('removed-from-board')
    expect(texts(undo(removed))).toEqual(['Brew'])
    expect(texts(act(board, site, { type: 'forget', participantIds: ['ana'], words: true }))).toBeUndefined()
  })

  it('gives a guest’s takeaway to the member that they turn out to be', () => {
    const claim = { type: 'claim-guest', guestId: 'ana', personId: 'person-bo', name: 'Bo' } as const
    const board = act(undo(say(closed(), 'ana', 'Brew')), site, claim)
    expect(privateViewOfParticipant(board, 'bo', false)?.takeaway?.text).toBe('Brew')
  })
})

it('lists the takeaways and decisions of topics in the order of discussion, without hidden ones', () => {
  const notes = [
    ['naps', 'takeaway', 'Short'],
    ['tea', 'note', 'Hot'],
    ['tea', 'decision', 'Green'],
    ['tea', 'takeaway', 'Rude'],
  ] as const
  const noted = notes.reduce(
    (board, [topicId, kind, text]) => act(board, ana, { type: 'add-line', id: text, topicId, kind, text }),
    discussingTea(),
  )
  const board = close(act(noted, mo, { type: 'hide', what: 'line', targetId: 'Rude' }))
  const listed = (of: Board) =>
    takeawaysOf(viewBoard(of, 'moderator')).topics.map(({ title, lines }) => [title, ...lines.map(({ text }) => text)])
  expect(listed(board)).toEqual([
    ['Tea', 'Green'],
    ['Naps', 'Short'],
  ])
  expect(listed(act(board, mo, { type: 'hide', what: 'topic', targetId: 'naps' }))).toEqual([
    ['Tea', 'Green'],
    ['Hidden by a moderator', 'Short'],
  ])
})

describe('a board’s export', () => {
  const event = { title: 'Coffee', date: '2026-12-10', address: 'https://example.org/events/december' }
  const copy = (board: Board) => boardCopy.parse(exportedBoardOf({ ...viewBoard(board, 'moderator'), me: null }, event))

  it('has the closing round in each format, without hidden texts', () => {
    const board = say(say(closed(), 'ana', '=Brew *it*'), 'bo', 'Rude')
    const file = copy(act(board, mo, { type: 'hide', what: 'line', targetId: 'Rude' }))
    expect(file.closing).toEqual([
      { text: '=Brew *it*', by: 'Ana' },
      { text: 'Hidden by a moderator', by: 'Bo' },
    ])
    expect(boardToMarkdown(file)).toMatch(
      /## Takeaways\n\n- \\?=Brew \\\*it\\\*\n- Hidden by a moderator\n\n## Not reached/,
    )
    expect(boardToCsv(file)).toMatch(/\r\n,Closing round,,,,,,,,"'=Brew \*it\*\nHidden by a moderator",,,,,/)
    expect(copy(closed())).not.toHaveProperty('closing')
  })

  it('has the details of topics in Markdown', () => {
    expect(boardToMarkdown(copy(closed()))).toContain('- Naps (0 votes)\n  > Short ones')
  })
})
