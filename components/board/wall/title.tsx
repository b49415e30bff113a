'use client'

import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { directionOf } from '#lib/text/unicode'

/** The title lengths at which the font gets one step smaller, and two steps smaller. */
const [long, longest] = [60, 150]

/** Characters as wide as two letters: East Asian ones, and emoji. */
const wideCharacters =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60]|\p{Extended_Pictographic}/gu

/** How many steps a title's font must shrink to fit above the timer. Wide and capital letters count as longer. */
export function fontShrinkStepsOf(title: string): 0 | 1 | 2 {
  const countMatches = (signs: RegExp) => title.match(signs)?.length ?? 0
  const letters = [...title].length + countMatches(wideCharacters) + countMatches(/\p{Lu}/gu) / 2
  return letters >= longest ? 2 : letters >= long ? 1 : 0
}

/** A title for the projector. A long one gets smaller instead of being cut. */
export function WallTitle({ title }: { title: string }): ReactNode {
  return (
    <h3
      dir={directionOf(title)}
      className={cx('heading-tight wall-title', ['', 'long', 'longest'][fontShrinkStepsOf(title)])}
    >
      {title}
    </h3>
  )
}
