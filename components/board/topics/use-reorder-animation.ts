'use client'

import { type RefObject, useLayoutEffect, useRef } from 'react'

const slide = { duration: 220, easing: 'cubic-bezier(0.2, 0.7, 0.2, 1)' }

/** Animates a list's children to their new positions on reorder. Skips a dragged child and respects reduced motion. */
export function useReorderAnimation(list: RefObject<HTMLElement | null>, order: readonly string[]): void {
  const places = useRef(new Map<Element, Position>())
  const width = useRef<number>(undefined)
  const key = order.join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the order changes
  useLayoutEffect(() => {
    // After a resize, the old positions may lie outside the window.
    if (width.current !== list.current?.offsetWidth) places.current.clear()
    width.current = list.current?.offsetWidth

    const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)').matches
    const next = new Map<Element, Position>()
    for (const item of (list.current?.children ?? []) as Iterable<HTMLElement>) {
      const place = positionInList(list.current, item)
      const was = places.current.get(item)
      next.set(item, place)
      const dropped = item.dataset.dragged !== undefined
      if (!reducedMotion && !dropped && was && (was.left !== place.left || was.top !== place.top))
        item.animate(
          [{ translate: `${was.left - place.left}px ${was.top - place.top}px` }, { translate: 'none' }],
          slide,
        )
    }
    places.current = next
  }, [key])
}

/** A position within the list, in px. */
type Position = { left: number; top: number }

/** A child's position relative to the list, so that layout changes around the list cause no animation. */
function positionInList(list: HTMLElement | null, { offsetParent, offsetLeft, offsetTop }: HTMLElement): Position {
  const from = offsetParent === list || !list ? { offsetLeft: 0, offsetTop: 0 } : list
  return { left: offsetLeft - from.offsetLeft, top: offsetTop - from.offsetTop }
}
