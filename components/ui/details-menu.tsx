'use client'

import { type MouseEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { cx } from './cx.ts'

type Props = {
  /** The content of the button that opens the menu. */
  summary: ReactNode
  summaryClass: string
  summaryId?: string | undefined
  className?: string
  /** The menu itself. */
  children: ReactNode
}

/** A menu in a `<details>`, so that it opens without JavaScript. With it, the menu also closes by itself. */
export function DetailsMenu({ summary, summaryClass, summaryId, className, children }: Props): ReactNode {
  const menu = useRef<HTMLDetailsElement>(null)
  const [open, setOpen] = useState(false)
  // It may have been opened before the scripts arrived.
  useEffect(() => setOpen(Boolean(menu.current?.open)), [])
  useEffect(() => {
    if (!open || !menu.current) return

    // At the bottom of the window, the menu would open out of sight.
    menu.current.lastElementChild?.scrollIntoView({ block: 'nearest' })
    return closeWhenLeft(menu.current)
  }, [open])

  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: these are clicks on its links and buttons, which keys also send
    <details
      ref={menu}
      // Of the menus with one name, the browser keeps only one open.
      name="menu"
      className={cx('details-menu', className)}
      onToggle={() => setOpen(Boolean(menu.current?.open))}
      onClick={closeIfChosen}
    >
      <summary id={summaryId} className={summaryClass}>
        {summary}
      </summary>
      {children}
    </details>
  )
}

/** A button that asks first leaves the menu open, since its dialog is inside. */
function closeIfChosen({ target, currentTarget }: MouseEvent<HTMLDetailsElement>): void {
  if (target instanceof Element && target.closest('a, button:not([aria-haspopup])')) closeAndFocus(currentTarget)
}

function closeAndFocus(menu: HTMLDetailsElement): void {
  menu.open = false
  menu.querySelector('summary')?.focus()
}

/** Closes the menu on Escape, and on a press or the focus elsewhere. Returns a function that stops listening. */
function closeWhenLeft(menu: HTMLDetailsElement): () => void {
  const listening = new AbortController()
  const { signal } = listening
  const closeIfOutside = ({ target }: Event): void => {
    if (target instanceof Node && !menu.contains(target)) menu.open = false
  }
  // An open dialog takes the first Escape.
  const closeOnEscape = ({ key }: KeyboardEvent): void => {
    if (key === 'Escape' && !menu.querySelector('dialog[open]')) closeAndFocus(menu)
  }

  document.addEventListener('pointerdown', closeIfOutside, { signal })
  document.addEventListener('focusin', closeIfOutside, { signal })
  document.addEventListener('keydown', closeOnEscape, { signal })

  return () => listening.abort()
}
