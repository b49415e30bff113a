import { effectOfShortcut, type ShortcutContext } from './shortcut-effects.ts'
import { areShortcutsEnabled, findShortcut } from './shortcut-keys.ts'

// Not translated: a CSS selector.
const textInputSelector = 'input, textarea, select, [contenteditable]'

/** Matches an open dialog. Shortcuts are off while there is one, even if the focus has left it. */
export const openDialogSelector = 'dialog[open]'

// Not translated: a CSS selector. No one goes on typing after sending these fields, unless it was a new topic.
const oneAnswerSelector = 'dialog, .board-join'

/** Creates the listeners that turn one window's key presses into shortcuts, and never what someone is typing. */
export function createShortcutHandler(page: Document, context: ShortcutContext) {
  /**
   * The field that the user was in last. If it disappears, they may go on typing for a while, so
   * keys stay text until a click, Tab or Esc.
   */
  let lastField: Element | null = null
  /** The same goes for the keys after the shortcut for a note, even if there is no field for them. */
  let askedForField = false
  /** The note field that the user left in order to vote. It gets the focus back once they have voted. */
  let interruptedField: HTMLElement | null = null

  function isTyping(from: Element): boolean {
    return from.closest(textInputSelector) !== null || lastField?.isConnected === false || askedForField
  }

  function endTyping(): void {
    lastField = null
    askedForField = false
  }

  /** Moves the focus to the thumbs, or else just out of the field, so that the next key is a shortcut. */
  function leaveField(field: HTMLElement): void {
    const thumb = page.querySelector<HTMLElement>('[data-key="thumb-up"]')
    interruptedField = field
    if (thumb) thumb.focus()
    else field.blur()
  }

  function handleKeyDown(event: KeyboardEvent): void {
    const from = event.target as HTMLElement
    const isEscape = event.key === 'Escape' && !event.isComposing
    if (isEscape || event.key === 'Tab') endTyping()
    if (isEscape && from.matches('[data-key="line"], [data-key="answer"], [data-key="propose"]')) leaveField(from)

    // A space would scroll the page, or press the button that got the focus.
    if (event.key === ' ' && isTyping(from) && !from.closest(textInputSelector)) event.preventDefault()

    const action = findShortcut(event)?.action
    if (!action || event.repeat || event.defaultPrevented) return
    if (isTyping(from) || page.querySelector(openDialogSelector)) return
    if (action !== 'shortcuts' && !areShortcutsEnabled()) return

    const effect = effectOfShortcut(action, from, context)
    if (!effect) return

    event.preventDefault()
    effect()
    askedForField = action === 'line' && !page.activeElement?.closest(textInputSelector)

    if (action.startsWith('thumb-') && from.matches('.thumb')) interruptedField?.focus()
    interruptedField = null
  }

  /** For both `focusin` and `pointerdown`. Focus elsewhere keeps the field, since the board moves the focus itself. */
  function trackField({ target, type }: Event): void {
    const field = (target as Element).closest(textInputSelector)
    if (field && (field.closest('.dialog-propose') || !field.closest(oneAnswerSelector))) lastField = field
    else if (type === 'pointerdown') endTyping()
  }

  return { handleKeyDown, trackField }
}
