import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { counted } from '#lib/wording'

/** Why emails wait for another try, and what to fix. Nothing where none do. */
export function HeldMails({ held }: { held: readonly { count: number; reason: string }[] }): ReactNode {
  if (held.length === 0) return null
  const total = held.reduce((sum, { count }) => sum + count, 0)
  return (
    <Notice tone="warning" title={`${counted(total, 'email is', 'emails are')} waiting for another try`}>
      {held.map(({ count, reason }) => (
        <p key={reason} className="wrap-anywhere">
          {held.length > 1 ? `${count} × ` : ''}
          {reason}
        </p>
      ))}
    </Notice>
  )
}
