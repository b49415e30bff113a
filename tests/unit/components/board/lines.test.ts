import { createElement } from 'react'
import { describe, expect, it } from 'vitest'
import { NoteSheet } from '#components/board/topics/note-sheet.tsx'
import { readActionOwnerAndDueDate } from '#components/board/topics/read-action-owner-and-due.ts'
import { TopicNoteList } from '#components/board/topics/topic-note-list.tsx'
import type { Board } from '#domains/board/model/state'
import { act, by, discussingTea } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/drawn'

const lines = (board: Board, who: 'ana' | 'bo' | 'mo' | null) =>
  wordsOf(drawn(board, who, createElement(TopicNoteList, { topicId: 'tea' })))
const sheet = (board: Board, who: 'ana' | 'bo' | 'mo') =>
  drawn(board, who, createElement(NoteSheet, { lineId: 'line' }))
const action = { type: 'add-line', topicId: 'tea', kind: 'action', text: 'Buy some' } as const
const add = (assigned: { ownerId?: string; due?: string }) =>
  act(discussingTea(), by('ana'), { ...action, ...assigned, id: 'line' })

describe('an action', () => {
  it('shows its owner and due date, if known', () => {
    expect(lines(add({ ownerId: 'bo', due: '2026-12-01' }), 'mo')).toContain('Action Buy some Bo, due December 1 Ana')
    expect(lines(add({ due: '2026-12-01' }), 'bo')).toContain('Buy some due December 1 Ana')
    expect(lines(add({ ownerId: 'bo' }), 'ana')).toContain('Buy some Bo You')
    expect(lines(add({}), 'bo')).toMatch(/Buy some Ana$/)
  })

  it('names no one in the public view', () => {
    expect(lines(add({ ownerId: 'bo', due: '2026-12-01' }), null)).toBe('Action Buy some due December 1')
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
  expect(wordsOf(sheet(add({}), 'ana'))).toBe('Action Buy some Edit Remove…')
  expect(wordsOf(sheet(add({}), 'mo'))).toBe('Action Buy some Hide Remove…')
  expect(wordsOf(sheet(add({}), 'bo'))).toBe('Action Buy some')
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
