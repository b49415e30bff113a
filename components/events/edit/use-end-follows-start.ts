import { type RefObject, useEffect, useRef } from 'react'
import { setControlValue } from '#components/ui/form-controls.ts'
import { lengthToKeepOf, timeAfter } from './event-length.ts'

type EndFollowsStart = {
  start: RefObject<HTMLInputElement | null>
  end: RefObject<HTMLInputElement | null>
  onStartChanged: () => void
  onStartLeft: () => void
  onEndChanged: () => void
}

/**
 * Keeps an event's length while Start changes. The length is remembered, because Start is empty or has other times
 * while someone types it.
 */
export function useEndFollowsStart(): EndFollowsStart {
  const start = useRef<HTMLInputElement>(null)
  const end = useRef<HTMLInputElement>(null)
  const minutes = useRef<number | null>(null)

  function measure(): void {
    minutes.current = lengthToKeepOf(start.current?.value ?? '', end.current?.value ?? '')
  }

  useEffect(() => {
    const form = start.current?.form
    const measureDefaults = (): void => {
      minutes.current = lengthToKeepOf(start.current?.defaultValue ?? '', end.current?.defaultValue ?? '')
    }
    minutes.current = lengthToKeepOf(start.current?.value ?? '', end.current?.value ?? '')
    form?.addEventListener('reset', measureDefaults)
    return () => form?.removeEventListener('reset', measureDefaults)
  }, [])

  function onStartChanged(): void {
    // A restored draft changes Start without the focus, and brings its own End.
    if (start.current !== document.activeElement) return

    if (minutes.current === null || !start.current?.value || !end.current?.value) return
    setControlValue(end.current, timeAfter(start.current.value, minutes.current))
  }

  // If End was typed first, there is a length only once Start is finished.
  function onStartLeft(): void {
    if (minutes.current === null) measure()
  }

  return { start, end, onStartChanged, onStartLeft, onEndChanged: measure }
}
