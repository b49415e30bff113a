'use client'

import { type ReactNode, useEffect, useRef } from 'react'

type Props = { label: string; isOpen?: boolean; className?: string; children: ReactNode }

/** A part of a page that a link opens. It takes the focus, so that screen readers notice it, and gives it back on closing. */
export function FocusedPanel({ label, isOpen = true, className, children }: Props): ReactNode {
  const panel = useRef<HTMLDivElement>(null)
  useEffect(() => (isOpen && panel.current ? borrowFocus(panel.current) : undefined), [isOpen])

  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for fields alone
    <div
      ref={panel}
      role="group"
      aria-label={label}
      tabIndex={-1}
      // biome-ignore lint/a11y/noAutofocus: the reader has just asked for this panel, maybe without JavaScript
      autoFocus={isOpen}
      hidden={!isOpen}
      className={className}
    >
      {children}
    </div>
  )
}

/** Returns a function that gives the focus back, unless it has gone on to another part of the page. */
function borrowFocus(panel: HTMLElement): () => void {
  const opener = document.activeElement
  // A form's errors, or a field that is being filled in, keep the focus.
  if (!panel.contains(opener)) panel.focus()

  return () => {
    const isLost = document.activeElement === document.body || panel.contains(document.activeElement)
    if (isLost && opener instanceof HTMLElement) opener.focus({ preventScroll: true })
  }
}
