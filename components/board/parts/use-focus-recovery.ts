'use client'

import { type RefObject, useEffect } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'

/**
 * Moves the focus elsewhere when the focused element is removed. An ancestor can name the target's id in its
 * `data-home` attribute, and the closest such ancestor wins. Without one, the element with the id `fallback` gets it.
 */
export function useFocusRecovery(board: RefObject<HTMLElement | null>, fallback: string): void {
  const { store } = useBoardLive()
  useEffect(() => {
    let last: { element: Element; homes: string[] } | null = null
    const remember = (event: FocusEvent): void => {
      if (!(event.target instanceof Element)) return
      const homes: string[] = []
      for (let at = event.target.closest('[data-home]'); at; at = at.parentElement?.closest('[data-home]') ?? null)
        homes.push(at.getAttribute('data-home') ?? '')
      last = { element: event.target, homes: [...homes, fallback] }
    }
    const restoreFocus = (): void => {
      if (!last || last.element.isConnected || document.activeElement !== document.body) return
      for (const id of last.homes) {
        const home = document.getElementById(id)
        if (!home) continue
        home.focus()
        break
      }
      last = null
    }
    const element = board.current
    element?.addEventListener('focusin', remember)
    const unsubscribe = store.subscribe(() => requestAnimationFrame(restoreFocus))
    return () => {
      element?.removeEventListener('focusin', remember)
      unsubscribe()
    }
  }, [board, store, fallback])
}
