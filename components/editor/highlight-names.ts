import type { Extension } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import { findNameRanges } from '#domains/notes/text/rules-find-person-names'
import { t } from '#lib/translation/t'

const theme = EditorView.theme({
  mark: {
    borderRadius: '2px',
    background: 'var(--rim-soft)',
    color: 'inherit',
    // Not translated: CSS.
    textDecoration: 'underline wavy var(--no)',
  },
})

export function highlightNames(names: readonly string[]): Extension {
  if (names.length === 0) return []
  const mark = Decoration.mark({ tagName: 'mark', attributes: { title: t('This may name someone who took part') } })
  const marks = EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(findNameRanges(doc.toString(), names).map(({ from, to }) => mark.range(from, to))),
  )
  return [marks, theme]
}
