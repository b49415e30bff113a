'use client'

import { type ReactNode, useEffect } from 'react'
import { savesData } from './saves-data.ts'

/** Safari has no `requestIdleCallback`, so it waits this long after the page has loaded. */
const idleAfterMs = 1_000

/** Files that this document has, or is loading. */
const requested = new Set<string>()

/** Loads the scripts and stylesheets of another page, once this one has loaded and is idle. */
export function LoadWhenIdle({ files }: { files: readonly string[] }): ReactNode {
  useEffect(() => {
    if (savesData()) return

    const left = new AbortController()
    whenIdle(() => {
      if (!left.signal.aborted) for (const file of files) load(file)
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

function load(file: string): void {
  if (requested.has(file)) return
  requested.add(file)

  if (file.endsWith('.js')) addScript(file)
  else void fillBrowserCache(file)
}

/** Such a script only registers its modules. They run when a page needs them. */
function addScript(src: string): void {
  const script = Object.assign(document.createElement('script'), { src, async: true, fetchPriority: 'low' })
  // Next would find the element of a failed script, and wait for it forever.
  script.addEventListener('error', () => script.remove())
  document.head.append(script)
}

/** A stylesheet must not apply to this page. If this fails, the page that needs it asks again. */
async function fillBrowserCache(file: string): Promise<void> {
  await fetch(file, { priority: 'low' })
    .then((response) => response.blob())
    .catch(() => null)
}
