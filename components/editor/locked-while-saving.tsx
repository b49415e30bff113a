'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useFormStatus } from 'react-dom'
import { cx } from '#components/ui/cx.ts'

const maxLockMs = 20_000

/** Locks fields while their form waits for an answer, which replaces their values. A stalled request ends the lock. */
export function LockedWhileSaving({ className, children }: { className: string; children: ReactNode }): ReactNode {
  const { data: sent } = useFormStatus()
  const [stalled, setStalled] = useState<FormData | null>(null)

  useEffect(() => {
    if (!sent) return
    const timer = setTimeout(() => setStalled(sent), maxLockMs)
    return () => clearTimeout(timer)
  }, [sent])

  return (
    <div inert={sent !== null && sent !== stalled} className={cx(className, 'inert:opacity-60')}>
      {children}
    </div>
  )
}
