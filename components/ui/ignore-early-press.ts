import type { MouseEvent } from 'react'

/**
 * The `onClickCapture` of a dialog that asks a question, which keeps a double tap from answering it. The animation
 * `early-press` in popups.css keeps the time and stops pointers, also without scripts. This adds keys and the backdrop.
 */
export function ignoreEarlyPress(event: MouseEvent): void {
  const isEarly = event.currentTarget
    .getAnimations({ subtree: true })
    .some((one) => one instanceof CSSAnimation && one.animationName === 'early-press')
  if (!isEarly) return

  event.preventDefault()
  event.stopPropagation()
}
