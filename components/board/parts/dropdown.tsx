'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { CloseMenuContext } from './menu-items.tsx'

type Props = { label: ReactNode; buttonClassName: string; side: 'above' | 'below'; children: ReactNode }

/** A dropdown menu. It avoids native popovers, which need iOS 17, and iOS 18.3 to close on an outside tap. */
export function Dropdown({ label, buttonClassName, side, children }: Props): ReactNode {
  const menu = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const [open, setOpen] = useState(false)

  useEffect(() => {
    // In the pop-out, this is not the board's document.
    const page = menu.current?.ownerDocument
    if (!open || !page) return

    const closeIfOutside = ({ target }: Event): void => {
      if (!menu.current?.contains(target as Node)) setOpen(false)
    }
    const cancel = ({ key }: KeyboardEvent): void => {
      if (key !== 'Escape') return
      setOpen(false)
      button.current?.focus()
    }
    const listening = new AbortController()
    const { signal } = listening
    page.addEventListener('pointerdown', closeIfOutside, { signal })
    page.addEventListener('focusin', closeIfOutside, { signal })
    page.addEventListener('keydown', cancel, { signal })
    return () => listening.abort()
  }, [open])

  // The button takes the focus first, so that a dialog opened by an item returns the focus to it.
  function close(): void {
    // A late answer must not take the focus from someone who has left the menu.
    if (button.current?.getAttribute('aria-expanded') !== 'true') return

    setOpen(false)
    button.current?.focus()
  }

  return (
    <div ref={menu} className="dropdown">
      <button
        ref={button}
        type="button"
        className={buttonClassName}
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        {label}
      </button>
      {open ? (
        // Safari doesn't focus a pressed button. Without `tabIndex`, the focus would leave the menu and so close it.
        <div className={`dropdown-items ${side}`} tabIndex={-1}>
          <CloseMenuContext value={close}>{children}</CloseMenuContext>
        </div>
      ) : null}
    </div>
  )
}
