const start = 'quorum draft '

/** The session storage key of a person's draft. The next person at this device does not see it. */
export function draftName(who: string, key: string): string {
  return `${start}${who} ${key}`
}

export function draftAt(name: string): string | null {
  return attempt(() => sessionStorage.getItem(name))
}

export function keepDraft(name: string, text: string): void {
  attempt(() => (text === '' ? sessionStorage.removeItem(name) : sessionStorage.setItem(name, text)))
}

/** Deletes all drafts of this tab, on signing out. */
export function forgetDrafts(): void {
  attempt(() => {
    for (const name of Object.keys(sessionStorage)) if (name.startsWith(start)) sessionStorage.removeItem(name)
  })
}

// The key that names the draft whose form was submitted.
const sent = `${start}sent`

/** Stores the name of the submitted draft; null if the form was refused. */
export function markSent(name: string | null): void {
  keepDraft(sent, name ?? '')
}

/** Deletes the submitted draft, after it was saved. */
export function forgetSent(): void {
  const name = draftAt(sent)
  if (name !== null) keepDraft(name, '')
  markSent(null)
}

/** Storage can be full or blocked. Then only the draft is lost. */
function attempt<T>(work: () => T): T | null {
  try {
    return work()
  } catch {
    return null
  }
}

/** The event of a form whose field `markdown` has reached the server. Its `detail` is that text. */
export const autosaved = 'autosaved'

export type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

export const isBox = (control: Control): control is HTMLInputElement => /^(?:checkbox|radio)$/.test(control.type)

/** Sets a value and fires the events of typing, so that React notices the change. */
export function fill(control: Control, value: string): void {
  if (isBox(control)) {
    if (String(control.checked) !== value) control.click()
  } else if (control.value !== value) {
    Object.getOwnPropertyDescriptor(Object.getPrototypeOf(control), 'value')?.set?.call(control, value)
    for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }))
  }
}
