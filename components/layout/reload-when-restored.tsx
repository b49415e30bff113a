'use client'

import { useEffect } from 'react'

/** Reloads a page that Back or Forward restored from the browser's memory, since what it says may no longer be true. */
export function ReloadWhenRestored(): null {
  useEffect(() => {
    function reloadIfRestored({ persisted }: PageTransitionEvent): void {
      if (persisted) location.reload()
    }

    addEventListener('pageshow', reloadIfRestored)
    return () => removeEventListener('pageshow', reloadIfRestored)
  }, [])

  return null
}
