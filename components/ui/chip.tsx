import { X } from 'lucide'
import type { ReactNode } from 'react'
import { formatNumber } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { cx } from './cx.ts'
import { Icon } from './icon.tsx'
import { Link } from './link.tsx'
import { LinkProgress } from './nav-link.tsx'

type ChipsProps = { label?: string; className?: string | undefined; children: ReactNode }

export function Chips({ label, className, children }: ChipsProps): ReactNode {
  return (
    <ul aria-label={label} className={cx('flex flex-wrap gap-2', className)}>
      {children}
    </ul>
  )
}

type ChipProps = {
  href: string
  current?: boolean
  removable?: boolean
  count?: number | undefined
  children: ReactNode
}

/** A small link for a tag, a filter or a sort order. A `removable` chip is an active filter; clicking it removes it. */
export function Chip({ href, current = false, removable = false, count, children }: ChipProps): ReactNode {
  return (
    <li className="flex min-w-0">
      <Link
        href={href}
        aria-current={current ? 'page' : undefined}
        className={cx('chip', (current || removable) && 'chip-on')}
      >
        {removable ? <span className="sr-only">{t('Remove filter:')} </span> : null}
        {children} {count === undefined ? null : <span className="chip-count">{formatNumber(count)}</span>}
        {removable ? <Icon of={X} size={14} /> : null}
        <LinkProgress />
      </Link>
    </li>
  )
}
