import type { ComponentProps, ReactNode } from 'react'
import { cx } from './cx.ts'

/**
 * A card. `act` has a thick rim, for the one card of a page on which to act, and `now` for the live one. `remember` is
 * yellow, for takeaways. `faded` is for one that is closed, or may not come up.
 */
export function Card({
  as: Tag = 'div',
  size = 'medium',
  tone = 'plain',
  className,
  ...rest
}: ComponentProps<'div'> & {
  as?: 'div' | 'section' | 'article' | 'li' | 'aside'
  size?: 'small' | 'medium' | 'roomy'
  tone?: 'plain' | 'act' | 'now' | 'remember' | 'faded'
}): ReactNode {
  const look = cx('card', size !== 'medium' && `card-${size}`, tone !== 'plain' && `card-${tone}`, className)
  // All allowed tags take the props of a div.
  const Element = Tag as 'div'
  return <Element className={look} {...rest} />
}
