import { autocompletion, type Completion, type CompletionSource } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { markdownKeymap, markdownLanguage, pasteURLAsLink } from '@codemirror/lang-markdown'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { Compartment, EditorState, Transaction } from '@codemirror/state'
import { Decoration, EditorView, keymap, placeholder } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import type { LinkCompletion } from './editor-actions.tsx'
import { findAndReplace } from './find-and-replace.ts'
import { highlightNames } from './highlight-names.ts'
import { indentLists } from './indent-lists.ts'
import { pasteFormatted } from './paste-formatted.ts'

const highlighting = HighlightStyle.define([
  { tag: tags.heading, fontWeight: '700', color: 'var(--rim)' },
  { tag: tags.strong, fontWeight: '700' },
  { tag: tags.emphasis, fontStyle: 'italic' },
  { tag: tags.strikethrough, textDecoration: 'line-through' },
  { tag: tags.link, color: 'var(--rim)' },
  { tag: [tags.url, tags.quote, tags.processingInstruction], color: 'var(--muted)' },
])

// Overrides CodeMirror's own colors and sizes. The border comes from the `.input` class.
const theme = EditorView.theme({
  '&': { padding: '0', maxHeight: 'var(--editor-height, 60vh)' },
  '&.cm-focused, &:has(.cm-content:focus)': {
    outline: '2px solid var(--rim)',
    borderColor: 'var(--rim)',
    background: 'var(--surface)',
  },
  '&:has([aria-invalid])': { borderColor: 'var(--no)', boxShadow: 'inset 0 0 0 1px var(--no)' },
  '.cm-scroller': { flex: '1', font: 'inherit', overflow: 'auto' },
  '.cm-content': { padding: '0.625rem 0', caretColor: 'var(--ink)' },
  '.cm-line': { padding: '0 0.875rem' },
  '.cm-placeholder': { color: 'var(--muted)' },
  '.cm-tooltip': {
    overflow: 'hidden',
    border: '1px solid var(--control)',
    borderRadius: 'var(--radius-field)',
    background: 'var(--surface)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    maxWidth: 'min(30rem, 90vw)',
    maxHeight: '14rem',
    fontFamily: 'var(--text-face)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { display: 'flex', gap: '1rem', padding: '0.75rem 0.875rem' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--rim)', color: 'var(--on-rim)' },
  '.cm-completionLabel': { flex: '1', overflow: 'hidden', textOverflow: 'ellipsis' },
  '.cm-completionDetail': { fontSize: '0.8125rem', fontStyle: 'normal' },
})

/** What CodeMirror says to screen readers. */
const phrases = () =>
  EditorState.phrases.of({ Completions: t('Completions'), 'Selection deleted': t('Selection deleted') })

/** People press it for italics. CodeMirror would select the paragraph, which the next letter then replaces. */
// Not translated: the name of a key.
const ignoreItalicKey = { key: 'Mod-i', run: () => true }

const rightToLeftLine = Decoration.line({ attributes: { dir: 'rtl' } })

const lineDirections = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const lines = Array.from({ length: doc.lines }, (_, at) => doc.line(at + 1))
  return Decoration.set(
    lines.flatMap(({ text, from }) => (directionOf(text) === 'rtl' ? rightToLeftLine.range(from) : [])),
  )
})

function linkCompletionSource(findLinks: (typed: string) => Promise<LinkCompletion[]>): CompletionSource {
  return async (context) => {
    const typed = context.matchBefore(/\[\[[^[\]|]{0,140}/)
    if (!typed) return null
    // Abort the lookup when the text changes. Otherwise, late suggestions could overwrite what was typed since.
    context.addEventListener('abort', () => undefined, { onDocChange: true })
    const closed = context.state.sliceDoc(context.pos, context.pos + 2) === ']]'
    const options = (await findLinks(typed.text.slice(2))).map(
      ({ kind, title, insert }): Completion => ({ label: title, detail: kind, apply: closed ? insert : `${insert}]]` }),
    )
    return { from: typed.from + 2, options, filter: false }
  }
}

export type Editor = {
  text: () => string
  /** Replaces the whole text. The user can undo this. */
  setText: (text: string) => void
  /** Sets the id and the ARIA attributes of the element that takes the focus. */
  setAttributes: (attributes: Record<string, string>) => void
  markNames: (names: readonly string[]) => void
  /** Tracks the cursor, or the position at `point`, through edits. The returned function inserts Markdown there. */
  trackInsertPosition: (point?: { x: number; y: number }) => (markdown: string) => void
  focus: () => void
  destroy: () => void
}

/** The CSP nonce of the initial page load. Later navigations bring other nonces, which the browser won't accept. */
function documentNonce(): string {
  return document.querySelector<HTMLScriptElement>('body > script[nonce]:not([src])')?.nonce ?? ''
}

/** Starts CodeMirror in `parent`, copying the text, selection and CSS classes of the textarea `field`. */
export function mountCodeMirror(
  parent: HTMLElement,
  field: HTMLTextAreaElement,
  host: { onChange: (text: string) => void; findLinks: (typed: string) => Promise<LinkCompletion[]> },
): Editor {
  const attributes = new Compartment()
  const marks = new Compartment()
  // Where each picture is inserted once its upload ends. If `hasCursor` is true, the cursor then moves below the
  // picture. `hasCursor` becomes false if the user types or moves the cursor during the upload.
  const places: { at: number; hasCursor: boolean }[] = []
  const view = new EditorView({
    parent,
    doc: field.value,
    selection: { anchor: field.selectionStart, head: field.selectionEnd },
    extensions: [
      history(),
      phrases(),
      // Don't use CodeMirror's `markdown()` here: it would add parsers for HTML, CSS and JavaScript to the bundle.
      markdownLanguage,
      pasteURLAsLink,
      pasteFormatted(),
      syntaxHighlighting(highlighting),
      autocompletion({ override: [linkCompletionSource(host.findLinks)], icons: false, activateOnTypingDelay: 250 }),
      findAndReplace(),
      indentLists,
      keymap.of([ignoreItalicKey, ...markdownKeymap, ...defaultKeymap, ...historyKeymap]),
      field.placeholder ? placeholder(field.placeholder) : [],
      theme,
      attributes.of([]),
      marks.of([]),
      EditorView.lineWrapping,
      lineDirections,
      EditorView.perLineTextDirection.of(true),
      EditorView.editorAttributes.of({ class: field.className }),
      EditorView.contentAttributes.of({
        tabindex: '0',
        spellcheck: 'true',
        autocorrect: 'on',
        autocapitalize: 'sentences',
      }),
      EditorView.cspNonce.of(documentNonce()),
      EditorView.updateListener.of(({ docChanged, changes, state, transactions }) => {
        if (transactions.some((one) => one.annotation(Transaction.userEvent)))
          for (const place of places) place.hasCursor = false
        if (!docChanged) return
        for (const place of places) place.at = changes.mapPos(place.at, 1)
        host.onChange(state.doc.toString())
      }),
    ],
  })
  return {
    text: () => view.state.doc.toString(),
    setText: (insert) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } }),
    setAttributes: (given) =>
      view.dispatch({ effects: attributes.reconfigure(EditorView.contentAttributes.of(given)) }),
    markNames: (names) => view.dispatch({ effects: marks.reconfigure(highlightNames(names)) }),
    trackInsertPosition: (point) => {
      const at = (point && view.posAtCoords(point)) ?? view.state.selection.main.head
      const place = { at: view.state.doc.lineAt(at).to, hasCursor: !point }
      places.push(place)
      return (markdown) => {
        // Insert after the end of the line, so that a picture never splits a sentence.
        const { to, length } = view.state.doc.lineAt(place.at)
        const insert = `${length > 0 ? '\n\n' : to > 0 ? '\n' : ''}${markdown}\n`
        const end = to + insert.length
        const selection = place.hasCursor ? { selection: { anchor: end } } : {}
        view.dispatch({ changes: { from: to, insert }, ...selection, effects: EditorView.scrollIntoView(end) })
        place.at = end
      }
    },
    focus: () => view.focus(),
    destroy: () => view.destroy(),
  }
}
