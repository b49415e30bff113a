import type { DialogRequest } from './dialog-context.ts'

const mainNoteField = '[data-key="line"]'
const answerField = '[data-key="answer"]'
const hasText = ':not(:placeholder-shown)'

/** Focuses the card's note field if that is open, else the main one. An iPhone opens its keyboard only during the tap. */
export function focusNoteField(card?: Element | null): void {
  const field = card?.querySelector('textarea') ?? document.querySelector<HTMLElement>(mainNoteField)
  field?.focus({ preventScroll: true })
  field?.scrollIntoView({ behavior: 'instant' })
}

export function focusAtEnd(field: HTMLTextAreaElement | null): void {
  field?.focus()
  field?.setSelectionRange(field.value.length, field.value.length)
}

/** Leads to a field for a new topic: the one on the page, or else one in a dialog. */
export function startProposing(openDialog: (dialog: DialogRequest) => void, idea = ''): void {
  const field = document.querySelector<HTMLElement>('[data-key="propose"]')
  if (field) field.focus()
  else openDialog({ kind: 'propose', idea })
}

/** The note field that has the focus and some text. Null if there is none. */
export function noteBeingTyped(): HTMLTextAreaElement | null {
  return document.querySelector(`.line-form:focus-within textarea${hasText}`)
}

/** For `mousedown`: a press on a button leaves the focus in a half-written note, so that its writer can go on typing. */
export function keepFocusInNote(event: { preventDefault(): void }): void {
  if (document.activeElement?.matches(`:is(${mainNoteField}, ${answerField})${hasText}`)) event.preventDefault()
}
