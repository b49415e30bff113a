'use client'

import { type RefObject, useEffect } from 'react'

/**
 * Keeps the focused note field at the same screen position while notes, raised hands or notices appear above it. Safari
 * has no scroll anchoring, and other browsers may anchor to the wrong element, so native anchoring is off
 * while the field has the focus.
 */
export function useNoteFieldScrollAnchor(board: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = board.current
    if (!element) return
    let anchor: { form: Element; top: number } | null = null
    const topOf = (form: Element): number => form.getBoundingClientRect().top + scrollY
    const setAnchor = ({ target }: FocusEvent): void => {
      const form = target instanceof Element ? target.closest('.line-form') : null
      anchor = form && { form, top: topOf(form) }
      element.style.overflowAnchor = form ? 'none' : ''
    }
    const resized = new ResizeObserver(() => {
      if (!anchor?.form.contains(document.activeElement)) return
      const top = topOf(anchor.form)
      // A new topic scrolls the page to its top, away from a field that still has the focus.
      const wasInSight = anchor.top < scrollY + innerHeight
      if (wasInSight && top !== anchor.top) scrollBy({ top: top - anchor.top, behavior: 'instant' })
      anchor.top = top
    })
    resized.observe(element)
    element.addEventListener('focusin', setAnchor)
    return () => {
      resized.disconnect()
      element.removeEventListener('focusin', setAnchor)
    }
  }, [board])
}
