import { EditorState, type StateCommand } from '@codemirror/state'
import { expect, it } from 'vitest'
import { indentListItem, outdentListItem } from '#components/editor/indent-lists.ts'

/** The text after a key at its end; null if the key moves the focus. */
function textAfter(command: StateCommand, doc: string): string | null {
  let state = EditorState.create({ doc, selection: { anchor: doc.length } })
  const isHandled = command({ state, dispatch: (transaction) => ({ state } = transaction) })
  return isHandled ? state.doc.toString() : null
}

it.each([
  ['- a\n- ', '- a\n  - '],
  ['- a\n  - b\n- c', '- a\n  - b\n  - c'],
  ['1. a\n2. b', '1. a\n   1. b'],
  ['- a\n  - b', '- a\n  - b'],
  ['- a\n  more', '- a\n  more'],
  ['- a\n\nA paragraph', null],
])('Tab turns %j into %j', (before, after) => {
  expect(textAfter(indentListItem, before)).toBe(after)
})

it.each([
  ['1. a\n   - b\n     - c', '1. a\n   - b\n   - c'],
  ['- a', null],
])('Shift+Tab turns %j into %j', (before, after) => {
  expect(textAfter(outdentListItem, before)).toBe(after)
})
