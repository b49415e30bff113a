'use client'

import { createContext, type ReactNode, use } from 'react'

const FrequentContext = createContext<readonly string[]>([])

type Props = { frequent: readonly string[]; children: ReactNode }

export function FrequentTopicsProvider({ frequent, children }: Props): ReactNode {
  return <FrequentContext value={frequent}>{children}</FrequentContext>
}

export function useFrequentTopics(): readonly string[] {
  return use(FrequentContext)
}
