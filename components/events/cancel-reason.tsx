import type { ReactNode } from 'react'

export function CancelReason({ text }: { text: string }): ReactNode {
  return (
    <p dir="auto" className="whitespace-pre-line wrap-anywhere">
      {text}
    </p>
  )
}
