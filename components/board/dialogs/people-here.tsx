'use client'

import { type ReactNode, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/context.tsx'

/** Refreshes who is here when opened, and whenever someone joins or leaves. */
export function PeopleHere({ children }: { children: ReactNode }): ReactNode {
  const { lookAround } = useBoardLive()
  const present = useBoard((state) => state.present)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the number of people changes
  useEffect(lookAround, [lookAround, present])
  return children
}
