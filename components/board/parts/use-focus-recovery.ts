'use client'

import { type RefObject, useEffect } from 'react'

/**
 * Moves the focus elsewhere when the focused element is removed. An ancestor can name ids in its `data-home` attribute.
 * The first that exists gets the focus, starting from the closest ancestor. Without one, `fallback` gets it.
 */
export function useFocusRecovery(board: RefObject<HTMLElement | null>, fallback: string): void {
  useEffect(() => {
    const element = board.current
    const view = element?.ownerDocument.defaultView
    if (!element || !view) return

    const { document } = view
    let last: { element: Element; homes: string[] } | null = null
    const remember = (event: FocusEvent): void => {
      // Not `instanceof`, which fails for the elements of the pop-out.
      const target = event.target as Element
      const homes: string[] = []
      for (let at = target.closest('[data-home]'); at; at = at.parentElement?.closest('[data-home]') ?? null)
        homes.push(...(at.getAttribute('data-home') ?? '').split(' '))
      last = { element: target, homes: [...homes, fallback] }
    }
    const restoreFocus = (): void => {
      if (!last || last.element.isConnected || document.activeElement !== document.body) return

      const { homes } = last
      last = null
      for (const id of homes) {
        const home = document.getElementById(id)
        if (!home) continue
        home.focus({ preventScroll: true })
        break
      }
    }

    element.addEventListener('focusin', remember)
    const removals = new view.MutationObserver(restoreFocus)
    removals.observe(element, { childList: true, subtree: true })
    return () => {
      element.removeEventListener('focusin', remember)
      removals.disconnect()
    }
  }, [board, fallback])
}
