import { createElement } from 'react'
import { describe, expect, it } from 'vitest'
import { BoardOutcomeList } from '#components/board/closing/board-outcome-list.tsx'
import { OwnerAndDueDateFields } from '#components/board/topics/action-owner-and-due.tsx'
import { NoteSheet } from '#components/board/topics/note-sheet.tsx'
import { readActionOwnerAndDueDate } from '#components/board/topics/read-action-owner-and-due.ts'
import { TopicNoteList } from '#components/board/topics/topic-note-list.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { Board } from '#domains/board/model/state'
import { CLOSING_ROUND_MS } from '#domains/board/rules/after-meeting'
import { aBoard, act, by, discussingTea, noon, withTopics } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const lines = (board: Board, who: 'ana' | 'bo' | 'mo' | null) =>
  wordsOf(drawn(board, who, createElement(TopicNoteList, { topicId: 'tea' })))
const sheet = (board: Board, who: 'ana' | 'bo' | 'mo') =>
  drawn(board, who, createElement(NoteSheet, { lineId: 'line' }))
const action = { type: 'add-line', topicId: 'tea', kind: 'action', text: 'Buy some' } as const
const add = (assigned: { ownerId?: string; due?: string }) =>
  act(discussingTea(), by('ana'), { ...action, ...assigned, id: 'line' })

describe('an action', () => {
  it('shows its owner and due date, and not its writer', () => {
    expect(lines(add({ ownerId: 'bo', due: '2026-12-01' }), 'mo')).toBe('Action Buy some Bo, due December 1')
    expect(lines(add({ due: '2026-12-01' }), 'bo')).toBe('Action Buy some No owner yet, due December 1')
    expect(lines(add({ ownerId: 'bo' }), 'ana')).toBe('Action Buy some Bo')
    expect(lines(add({}), 'ana')).toBe('Action Buy some No owner yet')
  })

  it('names no one in the public view', () => {
    expect(lines(add({ ownerId: 'bo', due: '2026-12-01' }), null)).toBe('Action Buy some due December 1')
  })

  it('offers Me as its owner, except under the Chatham House Rule', () => {
    const fields = createElement(OwnerAndDueDateFields, { ownerId: undefined, due: undefined })

    expect(wordsOf(drawn(aBoard(), 'ana', fields))).toBe('Who will do it? No owner yet Ana Bo Mo Me due')
    expect(wordsOf(drawn(aBoard({ chathamHouse: true }), 'ana', fields))).toBe('due')
  })

  it('names its topic among the outcomes, unless that is hidden', () => {
    const outcomes = (board: Board) => wordsOf(drawn(board, 'mo', createElement(BoardOutcomeList)))
    const board = add({ ownerId: 'bo' })

    expect(outcomes(board)).toBe('Action · Tea Buy some Bo')
    expect(outcomes(act(board, by('mo'), { type: 'hide', what: 'topic', targetId: 'tea' }))).toBe('Action Buy some Bo')
  })

  it('only takes from its form what was chosen', () => {
    const data = new FormData()
    expect(readActionOwnerAndDueDate(data)).toEqual({})
    data.set('ownerId', '')
    data.set('due', '')
    expect(readActionOwnerAndDueDate(data)).toEqual({})
    data.set('ownerId', 'bo')
    data.set('due', '2026-12-01')
    expect(readActionOwnerAndDueDate(data)).toEqual({ ownerId: 'bo', due: '2026-12-01' })
  })
})

it('lets its author edit and remove a note, and a moderator hide and remove it', () => {
  expect(wordsOf(sheet(add({}), 'ana'))).toBe('Action Buy some No owner yet Added by Ana Edit Remove…')
  expect(wordsOf(sheet(add({}), 'mo'))).toBe('Action Buy some No owner yet Added by Ana Hide Remove…')
  expect(wordsOf(sheet(add({}), 'bo'))).toBe('Action Buy some No owner yet Added by Ana')
})

it('disappears if a moderator removes the line', () => {
  const board = act(discussingTea(), by('ana'), { ...action, id: 'line' })
  expect(lines(act(board, by('mo'), { type: 'remove-line', lineId: 'line' }), 'ana')).toBe('')
})

it('says that a pasted address is offered to the library, and links there for organizers', () => {
  const link = { type: 'add-line', topicId: 'tea', kind: 'link', text: 'https://example.org/tea' } as const
  const board = act(discussingTea(), by('ana'), { ...link, id: 'line' })
  expect(sheet(board, 'ana')).toContain('Suggested for the library')
  expect(sheet(board, 'bo')).not.toContain('library')
  expect(sheet(add({}), 'ana')).not.toContain('library')
  expect(sheet(board, 'mo')).toContain('href="/suggest?url=https%3A%2F%2Fexample.org%2Ftea"')
})

it.each([false, true])(
  'offers a takeaway’s author Remove for a day after closing (Chatham House Rule: %s)',
  (chathamHouse) => {
    const running = discussingTea(withTopics(aBoard({ chathamHouse })))
    const answered = act(running, by('ana'), { ...action, kind: 'takeaway', id: 'line' })
    const board = act(answered, by('mo'), { type: 'set-phase', phase: 'closed' })
    const list = createElement(TopicNoteList, { topicId: 'tea' })

    expect(wordsOf(sheet(board, 'ana'))).toBe('Takeaway Buy some Remove…')
    expect(wordsOf(sheet(board, 'mo'))).toBe('Takeaway Buy some Hide')
    expect(lines(board, 'ana')).toBe('Takeaway Buy some You')
    expect(lines(board, 'mo').includes('Ana')).toBe(!chathamHouse)
    expect(drawn(board, 'ana', list)).toContain('More for')
    expect(drawn(board, 'bo', list)).not.toContain('More for')
    expect(drawn(board, 'ana', list, noon + CLOSING_ROUND_MS + 1)).not.toContain('More for')
  },
)

it('offers the author and moderators to edit the title of a running topic', () => {
  const offers = (who: 'ana' | 'bo' | 'mo') =>
    wordsOf(drawn(discussingTea(), who, createElement(TopicSheet, { topicId: 'tea' }))).includes('Edit title')

  expect([offers('ana'), offers('mo'), offers('bo')]).toEqual([true, true, false])
})

it('offers a moderator one Edit for their own topic', () => {
  const board = act(aBoard(), by('mo'), { type: 'propose', id: 'tea', title: 'Tea', details: '' })
  const words = wordsOf(drawn(board, 'mo', createElement(TopicSheet, { topicId: 'tea' })))

  expect(words.match(/Edit( title)?/g)).toEqual(['Edit'])
})
