// These are internals of Next (docs/dependencies.md). Its public router can't cancel a prefetch, and discards prefetched
// pages only by rendering the current page again.
import { getCurrentAppRouterState } from 'next/dist/client/components/app-router-instance'
import { invalidateEntirePrefetchCache } from 'next/dist/client/components/segment-cache/cache'
import { createCacheKey } from 'next/dist/client/components/segment-cache/cache-key'
import { cancelPrefetchTask, schedulePrefetchTask } from 'next/dist/client/components/segment-cache/scheduler'
import type { AppStage, PrefetchPriority } from 'next/dist/client/components/segment-cache/types'
import type { PageStore } from './prefetcher.ts'

// What `router.prefetch(href, { kind: 'full' })` passes. The types check the numbers.
const wholePage: AppStage.Prefetch = 1
const usualPriority: PrefetchPriority.Default = 1

/** The pages that Next's router has fetched ahead. */
export const routerCache: PageStore = {
  fetch(url) {
    const state = getCurrentAppRouterState()
    // In development, each page would be compiled first.
    if (!state || process.env.NODE_ENV === 'development') return () => undefined

    const key = createCacheKey(url.href, state.nextUrl)
    const task = schedulePrefetchTask(key, state.root, wholePage, usualPriority, null, null)
    return () => cancelPrefetchTask(task)
  },

  discardAll() {
    const state = getCurrentAppRouterState()
    if (state) invalidateEntirePrefetchCache(state.nextUrl, state.root)
  },
}
