'use client'

import { useEffect, useState } from 'react'

const pressGuardMs = 1_000

/** True for `ms` after `meaning` has changed. A press in that time was meant for what the button was before. */
export function useJustChanged(meaning: string | boolean, ms = pressGuardMs): boolean {
  const [last, setLast] = useState({ meaning, isNew: false })
  if (last.meaning !== meaning) setLast({ meaning, isNew: true })

  useEffect(() => {
    if (!last.isNew) return

    const timer = setTimeout(() => setLast({ ...last, isNew: false }), ms)
    return () => clearTimeout(timer)
  }, [last, ms])

  return last.isNew
}

export type PressGuard = { 'aria-disabled'?: true; 'data-just-changed'?: '' }

/** Props that make a button ignore presses for a second, without looking disabled. */
export function usePressGuard(meaning: string): PressGuard {
  return useJustChanged(meaning) ? { 'aria-disabled': true, 'data-just-changed': '' } : {}
}
