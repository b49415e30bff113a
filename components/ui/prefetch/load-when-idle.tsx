'use client'

import { type ReactNode, useEffect } from 'react'
import { loadStaticFiles } from './load-static-files.ts'
import { savesData } from './saves-data.ts'

/** Safari has no `requestIdleCallback`, so it waits this long after the page has loaded. */
const idleAfterMs = 1_000

/**
 * Loads the scripts and stylesheets of another page, once this one has loaded and is idle. `files` come without /_next/,
 * or a prefetch of this page would take them for its own.
 */
export function LoadWhenIdle({ files }: { files: readonly string[] }): ReactNode {
  useEffect(() => {
    if (savesData()) return

    const left = new AbortController()
    whenIdle(() => {
      if (!left.signal.aborted) loadStaticFiles(files.map((file) => `/_next/${file}`))
    }, left.signal)
    return () => left.abort()
  }, [files])

  return null
}

function whenIdle(work: () => void, signal: AbortSignal): void {
  const schedule = () =>
    'requestIdleCallback' in globalThis ? requestIdleCallback(work) : setTimeout(work, idleAfterMs)

  if (document.readyState === 'complete') schedule()
  else window.addEventListener('load', schedule, { signal })
}
