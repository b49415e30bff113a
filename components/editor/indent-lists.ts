import type { Extension, Line, StateCommand, Text } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import { t } from '#lib/translation/t'

type Item = { indent: number; marker: string }

function itemOf({ text }: Line): Item | null {
  const [, spaces = '', marker] = /^(\s*)([-*+]|\d+[.)])(?:\s|$)/.exec(text) ?? []
  return marker ? { indent: spaces.length, marker } : null
}

/** The nearest item of the same list above this line that is indented by at most `maxIndent`. */
function itemAbove(doc: Text, line: Line, maxIndent: number): Item | null {
  for (let number = line.number - 1; number >= 1; number--) {
    const above = doc.line(number)
    const item = itemOf(above)
    if (item && item.indent <= maxIndent) return item
    if (!item && /^\S/.test(above.text)) break
  }
  return null
}

function linesBetween(doc: Text, { from, to }: { from: number; to: number }): Line[] {
  const first = doc.lineAt(from).number
  const last = doc.lineAt(Math.max(from, to - 1)).number
  return Array.from({ length: last - first + 1 }, (_, at) => doc.line(first + at))
}

/** Nests the selected lines under the item above. CodeMirror's `indentMore` has one width, which Markdown doesn't. */
export const indentListItem: StateCommand = ({ state, dispatch }) => {
  const { doc, selection } = state
  const line = doc.lineAt(selection.main.from)
  const item = itemOf(line)
  const continuesItem = /^\s/.test(line.text) && itemAbove(doc, line, Infinity) !== null
  if (!item) return continuesItem

  // Any deeper than the text of the item above, it would stop being an item.
  const parent = itemAbove(doc, line, item.indent)
  const wanted = parent ? parent.indent + parent.marker.length + 1 : 2
  const insert = ' '.repeat(Math.max(0, wanted - item.indent))
  const indents = linesBetween(doc, selection.main).map(({ from }) => ({ from, insert }))

  // Markdown starts a nested numbered list only with 1.
  const from = line.from + item.indent
  const number = insert && /^\d/.test(item.marker) ? [{ from, to: from + item.marker.length - 1, insert: '1' }] : []

  const effects = EditorView.announce.of(t('To leave the editor, press Escape and then Tab.'))
  dispatch(state.update({ changes: [...indents, ...number], effects, userEvent: 'input.indent' }))
  return true
}

export const outdentListItem: StateCommand = ({ state, dispatch }) => {
  const { doc, selection } = state
  const line = doc.lineAt(selection.main.from)
  const item = itemOf(line)
  if (!item?.indent) return false

  const width = item.indent - (itemAbove(doc, line, item.indent - 1)?.indent ?? 0)
  const changes = linesBetween(doc, selection.main).map(({ from, text }) => ({
    from,
    to: from + Math.min(width, text.search(/\S|$/)),
  }))
  dispatch(state.update({ changes, userEvent: 'delete.dedent' }))
  return true
}

/** How long after Escape a Tab leaves the editor. CodeMirror allows two seconds, and none if Escape ended a selection. */
const leaveWithinMs = 10_000

/** In a list, Tab indents. Elsewhere it moves the focus as usual. */
export const indentLists: Extension = [
  keymap.of([{ key: 'Tab', run: indentListItem, shift: outdentListItem }]),
  EditorView.domEventObservers({
    keyup: ({ key }, view) => {
      if (key === 'Escape') view.setTabFocusMode(leaveWithinMs)
    },
  }),
]
