'use client'

import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { buttonClass } from './button-class.ts'
import { autosaved, type Control, draftAt, draftName, fill, isBox, keepDraft, markSent } from './drafts.ts'

type Values = Record<string, string>

/** The hidden fields that say what the changes are based on. */
const basis = ['revision', 'seen', 'opened']

/** What someone can type or choose in a form, and its basis. */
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

/** For a form whose field `markdown` is autosaved. Its Discard also goes to the server, as `intent=discard`. */
type Autosave = {
  /** New each time the server renders the page. */
  pageId: string
  /** The time of the autosave that the form opened with. */
  resumedAt: ReactNode
}

/**
 * The changes that this tab has kept. Once the server has the text, its copy is the only one, so that a save or Discard in any tab
 * ends it. The exception is Back, which shows the same page again, from before the autosave.
 */
function readKept(key: string, pageId: string | undefined): Values {
  const { autosavedOn, autosavedField = '', ...kept } = JSON.parse(draftAt(key) ?? '{}') as Values
  if (autosavedOn !== pageId) delete kept[autosavedField]
  return kept
}

/** Completes a Discard that was pressed before the scripts had loaded. Once, since a reload has the same URL. */
function completeDiscard(key: string): void {
  const query = new URLSearchParams(location.search)
  const at = query.get('done') === 'discarded' ? query.get('at') : null
  if (at === null || draftAt(`${key} discarded`) === at) return
  keepDraft(key, '')
  keepDraft(`${key} discarded`, at)
}

/**
 * Keeps what is typed into the form around it in this tab until it is saved or discarded: over links, reloads, errors and the
 * page's other forms.
 * @param who - the id of whoever is signed in; no one else gets the draft
 * @param answer - the state of the form's action, new with each answer that is not a save
 */
export function UnsavedDraft({
  who,
  name,
  answer,
  autosave,
}: {
  who: string
  name: string
  answer: unknown
  autosave?: Autosave
}): ReactNode {
  const place = useRef<HTMLDivElement>(null)
  const [restored, setRestored] = useState(false)
  // What the restored changes were based on. Not in the hidden fields, which React resets whenever it renders them.
  const keptBasis = useRef<Values>({})
  const key = draftName(who, `form ${name}`)
  const pageId = useEffectEvent(() => autosave?.pageId)

  useEffect(() => {
    const form = place.current?.closest('form')
    if (!form) return
    const before = valuesOf(form, sentValue)
    completeDiscard(key)
    const kept = changesOf(readKept(key, pageId()), before)
    if (kept) {
      for (const [id, control] of controlsOf(form)) {
        const value = kept[id]
        if (value === undefined) continue
        if (basis.includes(id)) keptBasis.current[id] = value
        else if (currentValue(control) === sentValue(control)) fill(control, value)
      }
      setRestored(true)
    }
    let onServer: string | null = null
    const keep = (event?: Event): void => {
      if (event instanceof CustomEvent) onServer = event.detail
      const now = changesOf({ ...valuesOf(form), ...keptBasis.current }, before)
      const [field] = controlsOf(form).find(([, { name, value }]) => name === 'markdown' && value === onServer) ?? []
      const mark = field && { autosavedField: field, autosavedOn: pageId() }
      keepDraft(key, now ? JSON.stringify({ ...now, ...mark }) : '')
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
    const stop = new AbortController()
    form.addEventListener('formdata', addBasis, stop)
    for (const type of ['input', 'change', autosaved]) form.addEventListener(type, keep, stop)
    form.addEventListener('submit', send, stop)
    return () => stop.abort()
  }, [key])

  // biome-ignore lint/correctness/useExhaustiveDependencies: each answer that comes back here was no save
  useEffect(() => markSent(null), [answer])

  const discard = (): void => {
    place.current?.closest('form')?.reset()
    keptBasis.current = {}
    keepDraft(key, '')
    setRestored(false)
  }
  const press = autosave
    ? ({ type: 'submit', formNoValidate: true, name: 'intent', value: 'discard' } as const)
    : ({ type: 'button', onClick: discard } as const)
  return (
    <div ref={place} data-keeps-draft className="empty:hidden">
      {restored || autosave?.resumedAt ? (
        <Notice title="We kept your unsaved changes.">
          <p>
            {autosave?.resumedAt && !restored ? <>They’re from {autosave.resumedAt}. </> : null}
            Save them below, or{' '}
            <button {...press} className={buttonClass({ variant: 'quiet', size: 'small' })}>
              Discard changes
            </button>
          </p>
        </Notice>
      ) : null}
    </div>
  )
}
