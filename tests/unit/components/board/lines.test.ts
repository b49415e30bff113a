import { createElement, type ReactElement, type ReactNode } from 'react'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import { BoardNoteForm } from '#components/board/topics/board-note-form.tsx'
import { readActionOwnerAndDueDate } from '#components/board/topics/read-action-owner-and-due.ts'
import { TopicNoteList } from '#components/board/topics/topic-note-list.tsx'
import type { Board } from '#lib/board/model/state'
import { type LineView, viewBoard } from '#lib/board/view/view'
import { act, by, discussingTea } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/drawn'

const lines = (board: Board, who: 'ana' | 'bo' | 'mo' | null) =>
  wordsOf(drawn(board, who, createElement(TopicNoteList, { topicId: 'tea', title: 'Tea', bare: true })))
const action = { type: 'add-line', topicId: 'tea', kind: 'action', text: 'Buy some' } as const
const add = (assigned: { ownerId?: string; due?: string }) =>
  act(discussingTea(), by('ana'), { ...action, ...assigned })

afterEach(() => void vi.unstubAllGlobals())

describe('an action', () => {
  it('shows its owner and due date, if known', () => {
    expect(lines(add({ ownerId: 'bo', due: '2026-12-01' }), 'mo')).toContain('Action Buy some Bo, due December 1 Ana')
    expect(lines(add({ due: '2026-12-01' }), 'bo')).toContain('Buy some due December 1 Ana')
    expect(lines(add({ ownerId: 'bo' }), 'ana')).toContain('Buy some Bo Edit')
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

it('disappears if a moderator removes the line', () => {
  const board = act(discussingTea(), by('ana'), { ...action, id: 'line' })
  expect(lines(act(board, by('mo'), { type: 'remove-line', lineId: 'line' }), 'ana')).toBe('')
})

it('says that a pasted address is offered to the library, and links there for organizers', () => {
  const link = { type: 'add-line', topicId: 'tea', kind: 'link', text: 'https://example.org/tea' } as const
  const board = act(discussingTea(), by('ana'), link)
  expect(lines(board, 'ana')).toContain('Suggested for the library')
  expect(lines(board, 'bo')).not.toContain('library')
  expect(lines(add({}), 'ana')).not.toContain('library')
  const page = drawn(board, 'mo', createElement(TopicNoteList, { topicId: 'tea', title: 'Tea', bare: true }))
  expect(page).toContain('href="/organize/library/resources/new?url=https%3A%2F%2Fexample.org%2Ftea"')
})

type Seen = { line: LineView; onDone: () => void; outcome: Outcome; send?: (event: object) => Promise<void> }

/** The form of a line, as a component that reports what it would send. */
function FormSeen({ seen }: { seen: Seen }): ReactNode {
  const { line, onDone, outcome } = seen
  useBoardLive().run = async () => outcome
  const form = BoardNoteForm({ topicId: 'tea', title: '', line, onDone })
  seen.send = (form as ReactElement<{ onSubmit: NonNullable<Seen['send']> }>).props.onSubmit
  return null
}

it('keeps unsaved changes to a line in its form', async () => {
  const typed = new Map([['text', 'Buy some more']])
  vi.stubGlobal('FormData', function (this: object) {
    Object.assign(this, { get: (name: string) => typed.get(name) ?? null })
  })
  const board = act(discussingTea(), by('ana'), { ...action, id: 'line' })
  const [line] = viewBoard(board, 'participant').lines as [LineView]
  const refusal = { code: 'hidden-by-moderator', message: 'A moderator has hidden this.' }
  for (const outcome of [{ ok: false as const, refusal }, { ok: true as const }]) {
    const seen: Seen = { line, outcome, onDone: vi.fn() }
    drawn(board, 'ana', createElement(FormSeen, { seen }))
    await seen.send?.({ preventDefault: () => undefined, currentTarget: {} })
    expect(seen.onDone).toHaveBeenCalledTimes(outcome.ok ? 1 : 0)
  }
})
