import type { ComponentProps, ReactNode } from 'react'
import { cx } from './cx.ts'

/**
 * A card. The tone `act` has a thick border, for the page's main action. `now` marks something live, `remember` is
 * yellow, for takeaways, and `faded` is for something that is closed or may not happen.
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
  const classes = cx('card', size !== 'medium' && `card-${size}`, tone !== 'plain' && `card-${tone}`, className)
  // All allowed tags take the props of a div.
  const Element = Tag as 'div'
  return <Element className={classes} {...rest} />
}
