import type { IconNode } from 'lucide'
import { createElement, type ReactNode } from 'react'

/** An icon from Lucide. Screen readers skip it, so the caller must put a text label next to it. */
export function Icon({ of, size = 16 }: { of: IconNode; size?: number }): ReactNode {
  return (
    <svg width={size} height={size} viewBox="0 0 24 24" aria-hidden="true" className="icon">
      {of.map(([tag, attributes], key) => createElement(tag, { key, ...attributes }))}
    </svg>
  )
}
