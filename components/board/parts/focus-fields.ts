import type { DialogRequest } from './dialog-context.ts'

/** Focuses the card's note field if that is open, else the main one. An iPhone opens its keyboard only during the tap. */
export function focusNoteField(card?: Element | null): void {
  const field = card?.querySelector('input') ?? document.querySelector<HTMLElement>('[data-key="line"]')
  // In the place of private notes, this is the button that joins the discussion.
  if (field?.matches('button')) field.click()

  field?.focus({ preventScroll: true })
  field?.scrollIntoView({ block: 'center', behavior: 'instant' })
}

/** Leads to a field for a new topic: the one on the page, or else one in a dialog. */
export function startProposing(openDialog: (dialog: DialogRequest) => void, idea = ''): void {
  const field = document.querySelector<HTMLElement>('[data-key="propose"]')
  if (field) field.focus()
  else openDialog({ kind: 'propose', idea })
}
