'use client'

import { useEffect, useState } from 'react'

export const pressGuardMs = 1_000

/** True for a second after `meaning` has changed. A press in that time was meant for what the button was before. */
export function useJustChanged(meaning: string): boolean {
  const [last, setLast] = useState({ meaning, isNew: false })
  if (last.meaning !== meaning) setLast({ meaning, isNew: true })

  useEffect(() => {
    if (!last.isNew) return

    const timer = setTimeout(() => setLast({ ...last, isNew: false }), pressGuardMs)
    return () => clearTimeout(timer)
  }, [last])

  return last.isNew
}

/** Props that make a button ignore presses for that second, without looking disabled. */
export function usePressGuard(meaning: string) {
  return useJustChanged(meaning) ? { 'aria-disabled': true, 'data-just-changed': '' } : {}
}
