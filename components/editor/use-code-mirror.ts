import { type RefObject, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { Editor } from './code-mirror.ts'
import type { LinkCompletion } from './editor-actions.tsx'
import { setFieldValue, watchField } from './set-and-watch-field.ts'

type CodeMirror = {
  /** The ref for the textarea that the form submits. It is kept in sync with the editor in both directions. */
  field: RefObject<HTMLTextAreaElement | null>
  parent: RefObject<HTMLDivElement | null>
  editor: Editor | null
  /** Loads the editor, once. Resolves to null if that fails, in which case the plain textarea keeps working. */
  open: () => Promise<Editor | null>
}

/** Upgrades a textarea to a lazily loaded CodeMirror editor. */
export function useCodeMirror(findLinks: (typed: string) => Promise<LinkCompletion[]>): CodeMirror {
  const field = useRef<HTMLTextAreaElement>(null)
  const parent = useRef<HTMLDivElement>(null)
  const opening = useRef<Promise<Editor | null>>(null)
  const [editor, setEditor] = useState<Editor | null>(null)

  const load = async (): Promise<Editor | null> => {
    const code = await import('./code-mirror.ts').catch(() => null)
    if (!code || !field.current || !parent.current) {
      opening.current = null
      return null
    }
    const hadFocus = document.activeElement === field.current
    const onChange = (text: string) => field.current && setFieldValue(field.current, text)
    const opened = code.mountCodeMirror(parent.current, field.current, { onChange, findLinks })
    // Render synchronously, so that no keystroke goes to the textarea that is being replaced.
    flushSync(() => setEditor(opened))
    field.current.value = opened.text()
    if (hadFocus) opened.focus()
    return opened
  }

  useEffect(() => {
    const textarea = field.current
    if (!editor || !textarea) return
    const stop = watchField(textarea, () => textarea.value === editor.text() || editor.setText(textarea.value))
    return () => {
      stop()
      editor.destroy()
    }
  }, [editor])

  return { field, parent, editor, open: () => (opening.current ??= load()) }
}
