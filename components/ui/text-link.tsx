import Link from 'next/link'
import type { ReactNode } from 'react'
import { cx } from './cx.ts'
import { LinkProgress } from './nav-link.tsx'

/** A link within the site that shows progress while its page loads. */
export function TextLink({
  href,
  className,
  children,
}: {
  href: string
  className?: string | undefined
  children: ReactNode
}): ReactNode {
  return (
    <Link href={href} prefetch={false} className={cx('text-link', className)}>
      {children}
      <LinkProgress />
    </Link>
  )
}
