import type { DialogKind } from './dialog-context.ts'

/** Focuses during the tap or key press itself, or an iPhone does not open its keyboard. */
export function focusNoteField(): void {
  const field = document.querySelector<HTMLElement>('[data-key="line"]')
  field?.focus({ preventScroll: true })
  field?.scrollIntoView({ block: 'center', behavior: 'instant' })
}

/** Leads to a field for a new topic: the one on the page, or else one in a dialog. */
export function startProposing(openDialog: (dialog: DialogKind) => void, idea = ''): void {
  const field = document.querySelector<HTMLElement>('[data-key="propose"]')
  if (field) field.focus()
  else openDialog({ kind: 'propose', idea })
}
