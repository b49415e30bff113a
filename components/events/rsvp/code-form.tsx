'use client'

import { type FormEvent, type ReactNode, useEffect, useRef } from 'react'

const digitsIn = (form: HTMLFormElement) => String(new FormData(form).get('code')).replace(/\s/g, '')

/** A plain form that the sixth digit in its field `code` sends. */
export function CodeForm({ action, children }: { action: string; children: ReactNode }): ReactNode {
  const form = useRef<HTMLFormElement>(null)

  // Browsers ignore `autofocus` at an address with a fragment, and the router scrolls a new page to its top.
  useEffect(() => {
    form.current?.querySelector<HTMLElement>('[name=code]')?.focus()
    form.current?.scrollIntoView({ block: 'nearest' })
  }, [])

  function sendIfComplete({ target, currentTarget }: FormEvent<HTMLFormElement>): void {
    const isInCodeField = target === currentTarget.elements.namedItem('code')
    if (isInCodeField && /^\p{Nd}{6}$/u.test(digitsIn(currentTarget))) currentTarget.requestSubmit()
  }

  return (
    <form ref={form} method="post" action={action} data-keeps-all-input className="grid gap-4" onInput={sendIfComplete}>
      {children}
    </form>
  )
}
