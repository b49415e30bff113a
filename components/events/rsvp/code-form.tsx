'use client'

import { type ReactNode, useEffect, useRef } from 'react'

/** A plain form that puts the focus into its field `code`. */
export function CodeForm({ action, children }: { action: string; children: ReactNode }): ReactNode {
  const form = useRef<HTMLFormElement>(null)

  // Browsers ignore `autofocus` at an address with a fragment, and the router scrolls a new page to its top.
  useEffect(() => {
    form.current?.querySelector<HTMLElement>('[name=code]')?.focus()
    form.current?.scrollIntoView({ block: 'nearest' })
  }, [])

  return (
    <form ref={form} method="post" action={action} data-keeps-all-input className="grid gap-4">
      {children}
    </form>
  )
}
