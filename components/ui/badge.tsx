import type { ReactNode } from 'react'
import { cx } from './cx.ts'

/** A short status label. Its colors never depend on the accent. Use `now` only for something live or about to end. */
export function Badge({
  tone = 'quiet',
  children,
}: {
  tone?: 'quiet' | 'now' | 'yes' | 'no'
  children: ReactNode
}): ReactNode {
  return <span className={cx('badge', tone !== 'quiet' && `badge-${tone}`)}>{children}</span>
}
