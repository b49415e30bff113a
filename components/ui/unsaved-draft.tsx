'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { t } from '#lib/translation/t'
import { baseVersionFields } from './base-version-fields.ts'
import { buttonClass } from './button-class.ts'
import {
  type FormControl,
  formControlsOf,
  holdsUserInput,
  isCheckable,
  setControlValue,
  valueOfControl,
} from './form-controls.ts'
import { draftKey, markDraftSubmitted, readTabDraft, storeTabDraft } from './form-draft-storage.ts'
import { Notice } from './notice.tsx'
import { tRich } from './t-rich.ts'

type Values = Record<string, string>

/** A form's editable controls and its base version fields, each with the key under which its value is stored. */
export function formControlsWithKeysOf(form: HTMLFormElement): [string, FormControl][] {
  return formControlsOf(form).flatMap((control): [string, FormControl][] => {
    if (baseVersionFields.includes(control.name)) return [[control.name, control]]
    const fixed = !holdsUserInput(control) || ('readOnly' in control && control.readOnly)
    // The key is the control's id. A Markdown editor takes over its textarea's id, so the textarea keeps its key in
    // `data-draft`.
    const key = control.dataset.draft ?? control.id
    return fixed || !key ? [] : [[key, control]]
  })
}

function readFormControlValues(form: HTMLFormElement, read = valueOfControl): Values {
  return Object.fromEntries(formControlsWithKeysOf(form).map(([name, control]) => [name, read(control)]))
}

/** The value that the server rendered. It differs from the current value if the user typed before hydration. */
export function serverRenderedValueOf(control: FormControl): string {
  if (isCheckable(control)) return String(control.defaultChecked)
  return 'defaultValue' in control && control.type !== 'hidden' ? control.defaultValue : control.value
}

/**
 * The changed fields and the base version fields, or null if nothing changed. Unchanged fields are left out, so that
 * restoring the draft doesn't overwrite what someone else has saved in them since.
 */
function changedFormValuesOf(values: Values, sent: Values): Values | null {
  const changes = Object.entries(values).filter(
    ([name, value]) => baseVersionFields.includes(name) || value !== sent[name],
  )
  return changes.every(([name]) => baseVersionFields.includes(name)) ? null : Object.fromEntries(changes)
}

type Props = { who: string; name: string; answer: unknown }

/**
 * Stores the enclosing form's unsaved changes in this tab until they are saved or discarded. They survive navigation,
 * reloads, errors and submits of the page's other forms.
 * @param who - the id of the signed-in user; no one else gets the draft
 * @param answer - the state of the form's action, which changes with each response that is not a successful save
 */
export function UnsavedDraft({ who, name, answer }: Props): ReactNode {
  const place = useRef<HTMLDivElement>(null)
  const [restored, setRestored] = useState(false)
  // The values of `baseVersionFields` from the restored draft. They need a ref, as React resets hidden fields on
  // render.
  const restoredBaseVersion = useRef<Values>({})
  // Not translated: a key.
  const key = draftKey(who, `form ${name}`)

  useEffect(() => {
    const form = place.current?.closest('form')
    if (!form) return
    const before = readFormControlValues(form, serverRenderedValueOf)
    const stored = changedFormValuesOf(JSON.parse(readTabDraft(key) ?? '{}') as Values, before)
    if (stored) {
      for (const [id, control] of formControlsWithKeysOf(form)) {
        const value = stored[id]
        if (value === undefined) continue
        if (baseVersionFields.includes(id)) restoredBaseVersion.current[id] = value
        else if (valueOfControl(control) === serverRenderedValueOf(control)) setControlValue(control, value)
      }
      setRestored(true)
    }
    const storeChanges = (): void => {
      const now = changedFormValuesOf({ ...readFormControlValues(form), ...restoredBaseVersion.current }, before)
      storeTabDraft(key, now ? JSON.stringify(now) : '')
    }
    storeChanges()
    const addBaseVersion = ({ formData }: FormDataEvent): void => {
      for (const [name, value] of Object.entries(restoredBaseVersion.current)) formData.set(name, value)
    }
    const handleSubmit = (): void => {
      markDraftSubmitted(key)
      // Clear the restored base version once this submission has read the form. The response brings a new base version.
      setTimeout(() => {
        restoredBaseVersion.current = {}
      })
    }
    const stop = new AbortController()
    form.addEventListener('formdata', addBaseVersion, stop)
    for (const type of ['input', 'change']) form.addEventListener(type, storeChanges, stop)
    form.addEventListener('submit', handleSubmit, stop)
    return () => stop.abort()
  }, [key])

  // biome-ignore lint/correctness/useExhaustiveDependencies: each answer that comes back here was no save
  useEffect(() => markDraftSubmitted(null), [answer])

  const discard = (): void => {
    place.current?.closest('form')?.reset()
    restoredBaseVersion.current = {}
    storeTabDraft(key, '')
    setRestored(false)
  }
  return (
    <div ref={place} data-keeps-draft className="empty:hidden">
      {restored ? (
        <Notice title={t('We kept your unsaved changes.')}>
          <p>
            {tRich('Save them below, or <button>Discard changes</button>', {
              button: (
                <button
                  type="button"
                  onClick={discard}
                  className={buttonClass({ variant: 'secondary', size: 'small' })}
                />
              ),
            })}
          </p>
        </Notice>
      ) : null}
    </div>
  )
}
