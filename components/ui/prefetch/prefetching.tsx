'use client'

import { type ReactNode, useEffect } from 'react'
import { useKeepUnsentInput } from '#components/ui/history/use-keep-unsent-input.ts'
import { useRefreshOnReturn } from '#components/ui/history/use-refresh-on-return.ts'
import { Prefetcher } from './prefetcher.ts'
import { watchOwnChanges } from './watch-own-changes.ts'

export const prefetcher = new Prefetcher()

/** Lets links fetch their pages ahead, and gives Back current data and what was typed. The root layout has it once. */
export function Prefetching(): ReactNode {
  const onChange = useRefreshOnReturn()
  useKeepUnsentInput()

  // In development, each hover would have a page compiled.
  useEffect(
    () => (process.env.NODE_ENV === 'development' ? watchOwnChanges(onChange) : prefetcher.start(onChange)),
    [onChange],
  )

  return null
}
