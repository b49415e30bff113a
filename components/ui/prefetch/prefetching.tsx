'use client'

import { type ReactNode, useEffect } from 'react'
import { Prefetcher } from './prefetcher.ts'
import { routerCache } from './router-cache.ts'
import { watchOwnChanges } from './watch-own-changes.ts'

export const prefetcher = new Prefetcher(routerCache)

/** Discards prefetched pages after each change that this browser sends. The root layout has it once. */
export function DiscardPrefetchedPages(): ReactNode {
  useEffect(() => watchOwnChanges(() => prefetcher.discard()), [])

  return null
}
