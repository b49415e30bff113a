import type { ComponentProps, ReactNode } from 'react'
import { cx } from './cx.ts'
import { paleColorStyle } from './pale-color.ts'

type Props = ComponentProps<'div'> & { as?: 'div' | 'li'; seed: string }

/** A sticky note, pale in both themes. Its color is derived from `seed`, which must not reveal the author. */
export function StickyNote({ as: Tag = 'div', seed, className, ...rest }: Props): ReactNode {
  // The cast is safe, because both allowed tags accept the props of a div.
  const Element = Tag as 'div'
  return <Element data-theme="light" className={cx('sticky-note', className)} style={paleColorStyle(seed)} {...rest} />
}
