import type { ReactNode } from 'react'
import { cx } from './cx.ts'

type Props = { tone?: 'quiet' | 'now' | 'yes' | 'no'; children: ReactNode }

/** A small status label, never in the site's accent color. The tone `now` is only for what is live or about to end. */
export function Badge({ tone = 'quiet', children }: Props): ReactNode {
  return <span className={cx('badge', tone !== 'quiet' && `badge-${tone}`)}>{children}</span>
}
