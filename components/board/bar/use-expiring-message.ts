'use client'

import { type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import { isTabHidden } from '#components/board/live/tab-visibility.ts'

const shownMs = 10_000

/** Calls `dismiss` once `subject` has been shown for a while, but not while the returned element is in use. */
export function useExpiringMessage(subject: unknown, dismiss: () => void): RefObject<HTMLDivElement | null> {
  const message = useRef<HTMLDivElement>(null)
  const expire = useEffectEvent(() => {
    if (!isTabHidden() && !message.current?.matches(':focus-within, :hover')) dismiss()
  })

  useEffect(() => {
    if (!subject) return

    const timer = setInterval(() => expire(), shownMs)
    return () => clearInterval(timer)
  }, [subject])

  return message
}
