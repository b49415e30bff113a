'use client'

import { useLayoutEffect, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'

/** Calls `onStartOver` when a moderator starts the board over while this page is open. */
export function useOnStartOver(onStartOver: () => void): void {
  const latestId = useBoard(({ view }) => view.acts.findLast(({ kind }) => kind === 'start-over')?.id)
  const knownId = useRef(latestId)

  // A layout effect runs before the new layout's fields read their stored drafts.
  useLayoutEffect(() => {
    if (latestId && latestId !== knownId.current) onStartOver()
    knownId.current = latestId
  })
}
