'use client'

import { useLinkStatus } from 'next/link'
import { usePathname } from 'next/navigation'
import type { MouseEvent, ReactNode } from 'react'
import { BusyDots } from './busy-dots.tsx'
import { Link } from './link.tsx'

/** Shows a busy indicator inside a link while its page loads. The link needs `position: relative`. */
export function LinkProgress(): ReactNode {
  return <BusyDots on={useLinkStatus().pending} />
}

/** The `aria-current` of a link: "page" on the linked page itself, "true" on its subpages. `/` has no subpages. */
function ariaCurrentOf(path: string, href: string): 'page' | 'true' | undefined {
  if (path === href) return 'page'
  return href !== '/' && path.startsWith(`${href}/`) ? 'true' : undefined
}

function closeMenu(event: MouseEvent<HTMLAnchorElement>): void {
  event.currentTarget.closest('details')?.removeAttribute('open')
}

type Props = { href: string; current?: boolean; className?: string; children: ReactNode }

/** A menu link. It marks the current page, shows progress and closes its menu. `current` overrides the URL check. */
export function NavLink({ href, current, className, children }: Props): ReactNode {
  const path = usePathname() ?? ''
  const here = current === undefined || path === href ? ariaCurrentOf(path, href) : current || undefined
  const classes = className ? `nav-link ${className}` : 'nav-link'
  return (
    <Link href={href} aria-current={here} onClick={closeMenu} className={classes}>
      {children}
      <LinkProgress />
    </Link>
  )
}
