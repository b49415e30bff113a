'use client'

import { Menu } from '@base-ui/react/menu'
import { type ReactNode, type RefObject, useEffect, useRef } from 'react'
import { Link } from './link.tsx'
import { LinkProgress } from './nav-link.tsx'

type Props = {
  anchor: RefObject<HTMLElement | null>
  open: boolean
  onOpenChange: (open: boolean) => void
  links: readonly { label: string; href: string }[]
  /** A last menu item, below the links, that runs a function. */
  last: { label: string; act: () => void }
  label: string
}

/** A menu of links and one action, below its anchor. The parent opens and closes it, and loads it on demand. */
export default function LinkMenu({ anchor, open, onOpenChange, links, last, label }: Props): ReactNode {
  const popup = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!open) return
    // The menu does not focus an item when its parent opens it, so focus the first link once the menu is placed.
    const frame = requestAnimationFrame(() => popup.current?.querySelector('a')?.focus())
    return () => cancelAnimationFrame(frame)
  }, [open])
  return (
    <Menu.Root open={open} onOpenChange={onOpenChange} modal={false}>
      <Menu.Portal>
        <Menu.Positioner anchor={anchor} align="end" sideOffset={6} className="popup-place">
          <Menu.Popup ref={popup} aria-label={label} finalFocus={anchor} className="popup">
            {links.map(({ label: words, href }) => (
              <Menu.LinkItem
                key={words}
                closeOnClick
                className="popup-item"
                render={
                  <Link href={href}>
                    {words}
                    <LinkProgress />
                  </Link>
                }
              />
            ))}
            <Menu.Item className="popup-item" onClick={last.act}>
              {last.label}
            </Menu.Item>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  )
}
