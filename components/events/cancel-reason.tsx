import type { ReactNode } from 'react'
import { directionOf } from '#lib/unicode'

export function CancelReason({ text }: { text: string }): ReactNode {
  return (
    <p dir={directionOf(text)} className="whitespace-pre-line wrap-anywhere">
      {text}
    </p>
  )
}
