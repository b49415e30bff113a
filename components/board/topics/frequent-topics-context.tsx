'use client'

import { createContext, type ReactNode, use } from 'react'

const FrequentContext = createContext<readonly string[]>([])

export function FrequentTopicsProvider({
  frequent,
  children,
}: {
  frequent: readonly string[]
  children: ReactNode
}): ReactNode {
  return <FrequentContext value={frequent}>{children}</FrequentContext>
}

export function useFrequentTopics(): readonly string[] {
  return use(FrequentContext)
}
