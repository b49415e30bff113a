import type { ReactNode } from 'react'
import { tRich } from '#components/ui/t-rich.ts'

/** Replaces a form's email field on a site for members only, where members can use only their own address. */
export function OwnEmailField({ email }: { email: string }): ReactNode {
  return (
    <p>
      <input type="hidden" name="email" value={email} />
      {tRich('We’ll write to you at {email}.', { email: <strong className="wrap-anywhere">{email}</strong> })}
    </p>
  )
}
