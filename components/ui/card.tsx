import type { ComponentProps, ReactNode } from 'react'
import { cx } from './cx.ts'

type Props = ComponentProps<'div'> & {
  as?: 'div' | 'section' | 'article' | 'li' | 'aside'
  size?: 'small' | 'medium' | 'roomy'
  tone?: 'plain' | 'act' | 'now' | 'remember' | 'faded'
}

/**
 * A card. Its `tone` is `act` for the page's main action (thick border), `now` for something live, `remember` for
 * takeaways (yellow), or `faded` for something that is closed or may not happen.
 */
export function Card({ as: Tag = 'div', size = 'medium', tone = 'plain', className, ...rest }: Props): ReactNode {
  const classes = cx('card', size !== 'medium' && `card-${size}`, tone !== 'plain' && `card-${tone}`, className)
  // The cast is safe, because all allowed tags accept the props of a div.
  const Element = Tag as 'div'
  return <Element className={classes} {...rest} />
}
