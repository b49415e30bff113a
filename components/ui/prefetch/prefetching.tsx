'use client'

import { type ReactNode, useEffect } from 'react'
import { Prefetcher } from './prefetcher.ts'

export const prefetcher = new Prefetcher()

/** Lets links fetch their pages ahead. The root layout has it once. */
export function Prefetching(): ReactNode {
  // In development, each hover would have a page compiled.
  useEffect(() => (process.env.NODE_ENV === 'development' ? undefined : prefetcher.start()), [])

  return null
}
