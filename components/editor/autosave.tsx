'use client'

import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { useFormStatus } from 'react-dom'
import { formValues } from '#components/ui/form/form-state.ts'
import { autosavedEvent } from '#components/ui/form-draft-storage.ts'
import type { TextRef } from '#domains/notes/editing/rules'
import { perLanguage } from '#lib/language'
import { ok } from '#lib/result'
import { t } from '#lib/translation/t'
import { type Autosaver, type AutosaveState, createAutosaver } from './autosaver.ts'
import { useEditorAction } from './editor-actions.tsx'

const sentFields = ['markdown', 'revision', 'formId', 'resumedId', 'addedIds', 'addedTexts', 'saveId', 'sentIds']

/** Autosaves the `markdown` field of the enclosing form to the server while the user types, and shows the status. */
export function Autosave({ text }: { text: TextRef }): ReactNode {
  const statusRef = useRef<HTMLDivElement>(null)
  const [state, setState] = useState<AutosaveState>({ is: 'untouched' })
  // Set once the text has changed.
  const startedSaver = useRef<Autosaver>(null)
  const { pending } = useFormStatus()
  const send = useEditorAction('autosave', text)
  const save = useEffectEvent(async () => {
    const form = statusRef.current?.closest('form')
    if (!form) return ok(null)
    const values = formValues(new FormData(form))
    const sent = await send(Object.fromEntries(sentFields.map((name) => [name, values[name] ?? ''])))
    if (sent.ok) form.dispatchEvent(new CustomEvent(autosavedEvent, { detail: values.markdown ?? '' }))
    return sent
  })

  useEffect(() => {
    const form = statusRef.current?.closest('form')
    if (!form) return
    // After a failed autosave, keep showing the error while the user types, until an autosave succeeds.
    const saver = createAutosaver(save, (next) =>
      setState((now) => (now.is === 'failed' && next.is === 'typing' ? now : next)),
    )
    const stop = new AbortController()
    const field = () => form.querySelector<HTMLTextAreaElement>('[name="markdown"]')
    const changed = (): void => {
      startedSaver.current = saver
      saver.changed()
    }
    if (field()?.value !== field()?.defaultValue) changed()
    form.addEventListener('input', ({ target }) => target === field() && changed(), stop)
    // Cancel the pending autosave on submit, so that it cannot arrive after the real save.
    form.addEventListener('submit', saver.cancel, stop)
    form.addEventListener('focusout', saver.flush, stop)
    document.addEventListener('visibilitychange', saver.flush, stop)
    // Back removes the form without a `focusout`. Capturing gets ahead of the router.
    window.addEventListener('popstate', saver.flush, { signal: stop.signal, capture: true })
    window.addEventListener('online', saver.flush, stop)
    return () => {
      stop.abort()
      saver.cancel()
    }
  }, [])

  // If the form is still shown after a submit, its text may be unsaved.
  useEffect(() => {
    if (!pending) startedSaver.current?.changed()
  }, [pending])

  return (
    <div ref={statusRef} className="min-h-5 noscript:hidden">
      {state.is === 'failed' ? (
        <p role="alert" className="field-error">
          {t('Autosave isn’t working.')} {state.message}
        </p>
      ) : (
        <p className="field-hint">{statusTexts()[state.is]}</p>
      )}
    </div>
  )
}

const statusTexts = perLanguage(() => ({
  untouched: '',
  typing: t('Autosaving…'),
  kept: t('Autosaved. Only you can see these changes until you save.'),
}))
