import { type ComponentProps, isValidElement, type ReactElement, type ReactNode, useState } from 'react'
import { afterEach, expect, it, vi } from 'vitest'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import type { BoardLive } from '#components/board/live/live-board.ts'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { BoardNoteForm } from '#components/board/topics/board-note-form.tsx'
import { TopicForm } from '#components/board/topics/form.tsx'
import { boardCommand } from '#domains/board/model/schema'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { type LineView, viewBoard } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { act, by, discussingTea } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

afterEach(() => void vi.unstubAllGlobals())

const board = act(discussingTea(), by('ana'), { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Buy some' })
const formEvent = { preventDefault: () => undefined, currentTarget: {} }

type NoteProps = ComponentProps<typeof BoardNoteForm>
type Form = ReactElement<Record<'onInput' | 'onSubmit', (event: object) => void>>
type Typing = { first: NoteProps; later: NoteProps; run: BoardLive['run']; form?: Form }

/** Renders the note form, reports a change of its text, and renders it again with the `later` props. */
function TypedNote({ typing }: { typing: Typing }): ReactNode {
  const [hasTyped, setTyped] = useState(false)
  useBoardLive().run = typing.run
  typing.form = BoardNoteForm(hasTyped ? typing.later : typing.first) as Form
  if (!hasTyped) {
    typing.form.props.onInput(formEvent)
    setTyped(true)
  }
  return typing.form
}

/** Static markup sets no refs. */
function attachInput(node: ReactNode, field: object): void {
  if (!isValidElement<{ ref: { current: object }; children: ReactNode }>(node)) return

  if (node.type === GrowingField) node.props.ref.current = field
  for (const child of [node.props.children].flat()) attachInput(child, field)
}

async function sendNote(text: string, first: NoteProps, { later = first, outcome = { ok: true } as Outcome } = {}) {
  vi.stubGlobal('sessionStorage', undefined)
  vi.stubGlobal(
    'FormData',
    class {
      get = (name: string) => (name === 'text' ? text : null)
    },
  )
  const answer = Promise.resolve(outcome)
  const typing: Typing = { first, later, run: vi.fn(() => answer) }
  const html = shownTo('ana', board, TypedNote, { typing })

  const field = { value: text, isConnected: true, focus: () => undefined }
  attachInput(typing.form, field)
  typing.form?.props.onSubmit(formEvent)
  await answer
  return { html, field, run: typing.run }
}

it('keeps unsaved changes to a note in its form', async () => {
  const [line] = viewBoard(board, 'participant').lines as [LineView]
  const refusal = { code: 'hidden-by-moderator', message: 'A moderator has hidden this.' }
  for (const outcome of [{ ok: false as const, refusal }, { ok: true as const }]) {
    const onDone = vi.fn()
    const { field } = await sendNote('Buy some more', { topicId: 'tea', line, onDone }, { outcome })
    expect(onDone).toHaveBeenCalledTimes(outcome.ok ? 1 : 0)
    expect(field.value).toBe('Buy some more')
  }
})

it('sends a note to the topic on which it was begun, not to the next one', async () => {
  const later = { topicId: 'naps', isMain: true }
  const { run, field } = await sendNote('Green', { topicId: 'tea', isMain: true }, { later })
  expect(run).toHaveBeenCalledWith(expect.objectContaining({ topicId: 'tea', text: 'Green' }), expect.any(String))
  expect(field.value).toBe('')
})

it('keeps a note that is too long whole and unsent, and says by how much', async () => {
  const { run, field, html } = await sendNote('a'.repeat(502), { topicId: 'tea' })
  expect(wordsOf(html)).toContain('That’s 2 characters too long. The limit is 500.')
  expect(html).not.toMatch(/maxlength/i)
  expect(field.value).toHaveLength(502)
  expect(run).not.toHaveBeenCalled()
})

it('keeps a title that is too long whole, and says by how much', () => {
  const idea = 'a'.repeat(141)
  const html = shownTo('ana', board, TopicForm, { scope: 'page' as const, idea })
  expect(wordsOf(html)).toContain('That’s 1 character too long. The limit is 140.')
  expect(html).toContain(`${idea}</textarea>`)
  expect(html).not.toMatch(/maxlength/i)
})

it.each(['a', '🍵'])('counts a title of %s like the server', (character) => {
  for (const extra of [0, 1]) {
    const title = ` ${character.repeat(TEXT_LIMITS.title + extra)} `
    expect(boardCommand.safeParse({ id: newId(), type: 'propose', title, details: '' }).success).toBe(extra === 0)
    expect(tooLongText(title, TEXT_LIMITS.title) === null).toBe(extra === 0)
  }
})
