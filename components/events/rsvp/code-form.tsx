'use client'

import { type FormEvent, type ReactNode, useEffect, useRef } from 'react'

/** People press the button right after the sixth digit, which would cost a second try. */
const repeatPauseMs = 3000

const digitsIn = (form: HTMLFormElement) => String(new FormData(form).get('code')).replace(/\s/g, '')

/** A plain form that the sixth digit in its field `code` sends. */
export function CodeForm({ action, children }: { action: string; children: ReactNode }): ReactNode {
  const form = useRef<HTMLFormElement>(null)
  const lastSent = useRef({ digits: '', at: 0 })

  // Browsers ignore `autofocus` at an address with a fragment, and the router scrolls a new page to its top.
  useEffect(() => {
    form.current?.querySelector<HTMLElement>('[name=code]')?.focus()
    form.current?.scrollIntoView({ block: 'nearest' })
  }, [])

  function sendIfComplete({ target, currentTarget }: FormEvent<HTMLFormElement>): void {
    const isInCodeField = target === currentTarget.elements.namedItem('code')
    if (isInCodeField && /^\p{Nd}{6}$/u.test(digitsIn(currentTarget))) currentTarget.requestSubmit()
  }

  function skipRepeat(event: FormEvent<HTMLFormElement>): void {
    const digits = digitsIn(event.currentTarget)
    const isRepeat = digits === lastSent.current.digits && event.timeStamp - lastSent.current.at < repeatPauseMs

    if (isRepeat) event.preventDefault()
    else lastSent.current = { digits, at: event.timeStamp }
  }

  return (
    <form
      ref={form}
      method="post"
      action={action}
      data-keeps-all-input
      className="grid gap-4"
      onInput={sendIfComplete}
      onSubmit={skipRepeat}
    >
      {children}
    </form>
  )
}
