import type { ReactNode } from 'react'
import { directionOf } from '#lib/text/unicode'

/** A plain text that someone typed, with its line breaks and in its own direction. */
export function UserText({ text }: { text: string }): ReactNode {
  return (
    <p dir={directionOf(text)} className="whitespace-pre-line wrap-anywhere">
      {text}
    </p>
  )
}
