'use client'

import { use, useEffect, useSyncExternalStore } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** The error to show when the code that a button needs could not be downloaded. */
export const openFailedRefusal = perLanguage(() => ({
  code: 'unreachable',
  message: t('We couldn’t open that. Check your connection and try again.'),
}))

const loadFailedRefusal = perLanguage(() => ({
  code: 'unreachable',
  message: t('We couldn’t load part of this page. Check your connection, or reload the page.'),
}))

/**
 * Creates a hook that lazily loads a module that only some viewers need. The hook returns the module while it is
 * `needed` and loaded, else null. Server rendering and hydration suspend until the module has loaded, but later renders
 * don't wait. A failed download is retried whenever the connection state changes.
 */
export function createLazyModuleHook<Code extends object>(
  download: () => Promise<Code>,
  needed: (state: BoardState) => boolean,
): (() => Code | null) & { load: () => Promise<void> } {
  let code: Code | null = null
  let first: Promise<void> | undefined
  const listeners = new Set<() => void>()

  async function load(): Promise<void> {
    code ??= await download()
    for (const listener of listeners) listener()
  }

  function subscribe(listener: () => void): () => void {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }

  // biome-ignore lint/correctness/noComponentHookFactories: each hook is made once, at module level
  function useLazyModule(): Code | null {
    const { store } = useBoardLive()
    const wanted = useBoard(needed)
    const missingAt = useBoard((state) => (!code && needed(state) ? state.connectionState : null))
    const awaited = useSyncExternalStore(
      subscribe,
      () => (wanted && code) || false,
      () => wanted && (code ?? true),
    )
    useEffect(() => {
      if (!missingAt) return
      load().then(
        () => store.get().refusals[boardPlace] === loadFailedRefusal() && store.clearRefusal(boardPlace),
        () => store.refuse(boardPlace, loadFailedRefusal()),
      )
    }, [missingAt, store])
    if (awaited === true) first ??= load().catch(() => undefined)
    // Call `use` even if the module has loaded by now: when React retries a suspended render, it expects the same call.
    if (awaited && first) use(first)
    return wanted ? code : null
  }

  return Object.assign(useLazyModule, { load })
}
