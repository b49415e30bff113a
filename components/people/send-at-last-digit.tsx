'use client'

import type { FormEvent, ReactNode } from 'react'

function sendIfComplete({ target }: FormEvent): void {
  if (target instanceof HTMLInputElement && /^\p{Nd}{6}$/u.test(target.value.replace(/\s/g, '')))
    target.form?.requestSubmit()
}

/** Sends the form once the field inside has six digits. */
export function SendAtLastDigit({ children }: { children: ReactNode }): ReactNode {
  return <div onInput={sendIfComplete}>{children}</div>
}
