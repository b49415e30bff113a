import { areShortcutsEnabled, findShortcut, type ShortcutKeyPress } from './shortcut-keys.ts'

// Not translated: a CSS selector.
const textInputSelector = 'input, textarea, select, [contenteditable]'

/** Matches an open dialog. Shortcuts are off while there is one, even if the focus has left it. */
const openDialogSelector = 'dialog[open]'

/** Runs a key's shortcut, unless the user is typing or a dialog is open. `?` works even if shortcuts are off. */
export function handleShortcut(
  event: ShortcutKeyPress &
    Pick<KeyboardEvent, 'target' | 'repeat' | 'isComposing' | 'defaultPrevented' | 'preventDefault'>,
  showShortcutList: () => void,
): void {
  const pressed = findShortcut(event)
  const from = event.target instanceof Element ? event.target : document.body
  if (event.key === 'Escape' && !event.isComposing && from.matches('[data-key="line"]'))
    leaveNoteField(from as HTMLElement)
  if (!pressed?.action || event.repeat || event.defaultPrevented) return
  if (from.closest(textInputSelector) || document.querySelector(openDialogSelector)) return
  if (pressed.action === 'keys') {
    event.preventDefault()
    showShortcutList()
    return
  }
  if (!areShortcutsEnabled()) return
  if (pressed.action === 'next-card' || pressed.action === 'last-card') {
    event.preventDefault()
    focusAdjacentCard(from, pressed.action === 'next-card' ? 1 : -1)
    return
  }
  const card = from.closest('.topic')
  const button =
    findVisibleControl(card, pressed.action) ??
    (pressed.inCard ? undefined : findVisibleControl(document, pressed.action))
  if (!button) return
  event.preventDefault()
  if (button.matches('input') || button.matches('textarea')) button.focus()
  else button.click()
  if (pressed.action.startsWith('thumb-') && from.matches('.thumb')) interruptedField?.focus()
  interruptedField = null
}

/** The note field that the user left in order to vote by keyboard. It gets the focus back once they have voted. */
let interruptedField: HTMLElement | null = null

/** Moves the focus to the thumb vote's buttons, or else just out of the field, so that the next key is a shortcut. */
function leaveNoteField(field: HTMLElement): void {
  const thumb = findVisibleControl(document, 'thumb-up')
  interruptedField = field
  if (thumb) thumb.focus()
  else field.blur()
}

function findVisibleControl(within: ParentNode | null, act: string): HTMLElement | undefined {
  // Test visibility by hand, since Safari before 17.4 lacks `checkVisibility`. A layout box is not proof enough: the
  // content of a closed `<details>` may have one.
  const shown = (one: HTMLElement) => one.getClientRects().length > 0 && !one.closest('details:not([open])')
  return [...(within?.querySelectorAll<HTMLElement>(`[data-key="${act}"]`) ?? [])].find(shown)
}

function focusAdjacentCard(from: Element, by: 1 | -1): void {
  const cards = [...document.querySelectorAll<HTMLElement>('.topic')]
  const at = cards.findIndex((card) => card.contains(from))
  const next = at < 0 ? (by === 1 ? 0 : cards.length - 1) : at + by
  cards[next]?.querySelector<HTMLElement>('.topic-title')?.focus()
}
