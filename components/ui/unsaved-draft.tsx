'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { buttonClass } from './button-class.ts'
import { draftAt, draftName, keepDraft, markSent } from './drafts.ts'

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement
type Values = Record<string, string>

const isBox = (control: Control): control is HTMLInputElement => /^(?:checkbox|radio)$/.test(control.type)

/** The hidden fields that say what somebody had read. */
const basis = ['revision', 'seen']

/** What somebody can type or choose in a form, and its basis. */
function controlsOf(form: HTMLFormElement): [string, Control][] {
  return [...form.elements].flatMap((element): [string, Control][] => {
    if (!('value' in element) || !/^(?:input|textarea|select)$/i.test(element.tagName)) return []
    const control = element as Control
    if (basis.includes(control.name)) return [[control.name, control]]
    const fixed = /^(?:hidden|file|password|submit)$/.test(control.type) || ('readOnly' in control && control.readOnly)
    // The field behind an editor has given its id away.
    const key = control.dataset.draft ?? control.id
    return fixed || !key ? [] : [[key, control]]
  })
}

const currentValue = (control: Control): string => (isBox(control) ? String(control.checked) : control.value)

function valuesOf(form: HTMLFormElement, read = currentValue): Values {
  return Object.fromEntries(controlsOf(form).map(([name, control]) => [name, read(control)]))
}

/** The value that the server sent. It differs from today's if somebody typed before the page's scripts had loaded. */
function sentValue(control: Control): string {
  if (isBox(control)) return String(control.defaultChecked)
  return 'defaultValue' in control && control.type !== 'hidden' ? control.defaultValue : control.value
}

/** The changed values with their basis; null if there are none. Other fields must show what someone else saves meanwhile. */
function changesOf(values: Values, sent: Values): Values | null {
  const changes = Object.entries(values).filter(([name, value]) => basis.includes(name) || value !== sent[name])
  return changes.every(([name]) => basis.includes(name)) ? null : Object.fromEntries(changes)
}

/** Puts a value in as typing would, so that controls which React keeps hear of it. */
function fill(control: Control, value: string): void {
  if (isBox(control)) {
    if (String(control.checked) !== value) control.click()
    return
  }
  if (control.value === value) return
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(control), 'value')?.set?.call(control, value)
  if (control.type !== 'hidden') control.dispatchEvent(new Event('input', { bubbles: true }))
}

/**
 * Keeps what is typed into the form around it in this tab until it is saved: over links, reloads and the page's other forms.
 * @param who - the id of whoever is signed in; nobody else gets the draft
 * @param answer - the state of the form's action, new with each answer that is not a save
 */
export function UnsavedDraft({ who, name, answer }: { who: string; name: string; answer: unknown }): ReactNode {
  const place = useRef<HTMLDivElement>(null)
  const [restored, setRestored] = useState(false)
  // What the restored changes were based on. Not in the hidden fields, which React resets whenever it renders them.
  const keptBasis = useRef<Values>({})
  const key = draftName(who, `form ${name}`)

  useEffect(() => {
    const form = place.current?.closest('form')
    if (!form) return
    const before = valuesOf(form, sentValue)
    const kept = changesOf(JSON.parse(draftAt(key) ?? '{}') as Values, before)
    if (kept) {
      for (const [id, control] of controlsOf(form)) {
        const value = kept[id]
        if (value === undefined) continue
        if (basis.includes(id)) keptBasis.current[id] = value
        else if (currentValue(control) === sentValue(control)) fill(control, value)
      }
      setRestored(true)
    }
    const keep = (): void => {
      const now = changesOf({ ...valuesOf(form), ...keptBasis.current }, before)
      keepDraft(key, now ? JSON.stringify(now) : '')
    }
    keep()
    const addBasis = ({ formData }: FormDataEvent): void => {
      for (const [name, value] of Object.entries(keptBasis.current)) formData.set(name, value)
    }
    const send = (): void => {
      markSent(key)
      // Once the form is read for this submission. Its answer brings the next basis.
      setTimeout(() => {
        keptBasis.current = {}
      })
    }
    form.addEventListener('formdata', addBasis)
    form.addEventListener('input', keep)
    form.addEventListener('change', keep)
    form.addEventListener('submit', send)
    return () => {
      form.removeEventListener('formdata', addBasis)
      form.removeEventListener('input', keep)
      form.removeEventListener('change', keep)
      form.removeEventListener('submit', send)
    }
  }, [key])

  // biome-ignore lint/correctness/useExhaustiveDependencies: each answer that comes back here was no save
  useEffect(() => markSent(null), [answer])

  const discard = (): void => {
    place.current?.closest('form')?.reset()
    keptBasis.current = {}
    keepDraft(key, '')
    setRestored(false)
  }
  return (
    <div ref={place} className="empty:hidden">
      {restored ? (
        <Notice title="We kept your unsaved changes.">
          <p>
            Save them below, or{' '}
            <button type="button" className={buttonClass({ variant: 'quiet', size: 'small' })} onClick={discard}>
              Discard changes
            </button>
          </p>
        </Notice>
      ) : null}
    </div>
  )
}
