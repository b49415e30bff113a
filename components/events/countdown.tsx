'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** Counts `ms` down, in whole minutes rounded up. Is still correct after the device wakes from sleep. */
function useMinutesLeft(ms: number): number {
  const [minutes, setMinutes] = useState(Math.ceil(ms / minuteMs))
  useEffect(() => {
    const due = Date.now() + ms
    const timer = setInterval(() => setMinutes(Math.ceil((due - Date.now()) / minuteMs)), 1_000)
    return () => clearInterval(timer)
  }, [ms])
  return minutes
}

/** Takes a duration rather than a time, since the device's clock may be wrong. */
export function StartsIn({ ms }: { ms: number }): ReactNode {
  const minutes = useMinutesLeft(ms)
  if (minutes <= 0) return t('Happening now')
  return t('Starts in {count, plural, one {# minute} other {# minutes}}', { count: minutes })
}
