'use client'

import { type ReactNode, useEffect, useRef } from 'react'

type Props = { id: string; isAskedFor: boolean; children: ReactNode }

/** The summary of a fold that a link opens. Browsers focus a link's `#id`, but Next leaves the focus on the link. */
export function FocusedSummary({ id, isAskedFor, children }: Props): ReactNode {
  const summary = useRef<HTMLElement>(null)
  useEffect(() => {
    if (isAskedFor) summary.current?.focus({ preventScroll: true })
  }, [isAskedFor])

  return (
    <summary ref={summary} id={id}>
      {children}
    </summary>
  )
}
