import type { ReactNode } from 'react'
import { cx } from './cx.ts'
import { Link } from './link.tsx'
import { LinkProgress } from './nav-link.tsx'

type Props = { href: string; className?: string | undefined; children?: ReactNode }

/** A link within the site that shows progress while its page loads. */
export function TextLink({ href, className, children }: Props): ReactNode {
  return (
    <Link href={href} className={cx('text-link', className)}>
      {children}
      <LinkProgress />
    </Link>
  )
}
