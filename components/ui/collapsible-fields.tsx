'use client'

import { type ReactNode, useEffect, useRef } from 'react'

type Props = { title: string; summary: string; open?: boolean; children: ReactNode }

/** A collapsed section for rarely used fields. It opens when one is invalid or is the target of the URL's fragment. */
export function CollapsibleFields({ title, summary, open = false, children }: Props): ReactNode {
  const fold = useRef<HTMLDetailsElement>(null)
  useEffect(() => {
    const target = location.hash && document.getElementById(location.hash.slice(1))
    if (!target || !fold.current?.contains(target)) return
    fold.current.open = true
    target.focus()
  }, [])
  return (
    <details
      ref={fold}
      open={open}
      // Open on an invalid field, because browsers can't show a validation message on a hidden one.
      onInvalidCapture={({ currentTarget }) => {
        currentTarget.open = true
      }}
      className="fold fold-row"
      suppressHydrationWarning
    >
      <summary>
        {title} <span dir="auto">{summary}</span>
      </summary>
      <div className="grid gap-5 pt-2 pb-6">{children}</div>
    </details>
  )
}
