import { isolateHistory, undo } from '@codemirror/commands'
import { syntaxTree } from '@codemirror/language'
import { type EditorState, type Extension, type Text, Transaction } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'

type Converter = typeof import('#lib/markdown/pasted-html')
type Range = { from: number; to: number }

/** Where the plain text of a paste stands, what it replaced, and the whole text right after it. */
type Paste = Range & { replaced: Range; doc: Text }

const mayHaveStructure = /<(?:a|li|h[1-6])[\s>]|mso-list|role="heading"/i
const loneAddress = /^\s*https?:\/\/\S+\s*$/
const asPaste = { userEvent: 'input.paste', annotations: isolateHistory.of('full') }

/**
 * Pastes formatted text as Markdown. Its plain text goes in at once, and is replaced when the converter has loaded, so that
 * nothing is lost without a connection or by an early save.
 */
export function pasteFormatted(load = (): Promise<Converter> => import('#lib/markdown/pasted-html')): Extension {
  const waiting = new Set<Paste>()

  const convert = async (view: EditorView, html: string, plain: string) => {
    const paste = insertPlainText(view, plain)
    waiting.add(paste)

    const converter = await load().catch(() => null)
    const markdown = waiting.delete(paste) && converter?.markdownOfPastedHtml(html, plain)
    if (markdown) replacePaste(view, paste, markdown)
  }

  const tracker = ViewPlugin.define(() => ({
    update({ changes }) {
      for (const paste of waiting) {
        changes.iterChangedRanges((from, to) => from < paste.to && to > paste.from && waiting.delete(paste))
        Object.assign(paste, { from: changes.mapPos(paste.from, 1), to: changes.mapPos(paste.to, -1) })
      }
    },
    destroy: () => waiting.clear(),
  }))

  const handler = EditorView.domEventHandlers({
    paste({ clipboardData }, view) {
      const html = clipboardData?.getData('text/html') ?? ''
      const plain = clipboardData?.getData('text/plain') ?? ''
      if (!plain.trim() || loneAddress.test(plain) || !mayHaveStructure.test(html) || isInCode(view.state)) return false

      void convert(view, html, plain)
      return true
    },
  })
  return [tracker, handler]
}

function isInCode(state: EditorState): boolean {
  const { from } = state.selection.main
  const tree = syntaxTree(state)

  // A fence that isn't closed yet ends at the cursor.
  return /Code/.test(tree.resolveInner(from).name) || /FencedCode|CodeText/.test(tree.resolveInner(from, -1).name)
}

function insertPlainText(view: EditorView, plain: string): Paste {
  const replaced = view.state.selection.main
  view.dispatch(view.state.replaceSelection(plain), { ...asPaste, scrollIntoView: true })

  return { from: replaced.from, to: view.state.selection.main.head, replaced, doc: view.state.doc }
}

/** Takes the plain text out of the history too, so that one Undo takes the paste back. */
function replacePaste(view: EditorView, paste: Paste, markdown: string): void {
  const { from, to } = paste
  const insert = fitted(markdown, view.state.doc, paste)
  const selection = view.state.selection.map(view.state.changes({ from, to, insert }))

  const isLastChange = view.state.doc === paste.doc
  if (isLastChange) undo(view)
  else view.dispatch({ changes: { from, to }, annotations: Transaction.addToHistory.of(false) })

  const changes = { from, to: isLastChange ? paste.replaced.to : from, insert }
  view.dispatch({ changes, selection, scrollIntoView: true, ...asPaste })
}

const blockMark = /^(?:#+|-|\d+\.) /

/** The Markdown as it fits into the lines around a range. */
function fitted(markdown: string, doc: Text, { from, to }: Range): string {
  const before = doc.sliceString(doc.lineAt(from).from, from)
  const after = doc.sliceString(to, doc.lineAt(to).to)

  // Words from one heading or item bring its tags along, but go on in this line.
  const isOneLine = !markdown.includes('\n')
  if (isOneLine && (!blockMark.test(markdown) || (before + after).trim())) {
    const spaceAt = (at: number) => (/[^\S\n]/.test(doc.sliceString(at, at + 1)) ? ' ' : '')
    return spaceAt(from) + markdown.replace(blockMark, '') + spaceAt(to - 1)
  }

  const indent = /^( *)(?:[-*+]|\d+[.)]) $/.exec(before)?.[1]
  const goesOnInList = indent !== undefined && /^(?:-|\d+\.) /.test(markdown)
  const end = after.trim() ? '\n\n' : ''
  if (goesOnInList) return markdown.replace(blockMark, '').replace(/\n(?=.)/g, `\n${indent}`) + end

  return (before.trim() ? '\n\n' : '') + markdown + end
}
