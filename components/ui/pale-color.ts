import type { CSSProperties } from 'react'

/** A style that sets the CSS variable `--paper` to a pale color from tokens.css. A seed always gives the same color. */
export function paleColorStyle(seed: string): CSSProperties {
  let hash = 0
  for (let at = 0; at < seed.length; at++) hash = (hash * 31 + seed.charCodeAt(at)) % 65_521
  return { '--paper': `var(--pale-${hash % 6})` } as CSSProperties
}

/** The seed of a topic's color, on every page. Topics that were proposed one after another get different colors. */
export function colorSeedOf({ position }: { position: number }): string {
  return String((position + 5) % 6)
}
