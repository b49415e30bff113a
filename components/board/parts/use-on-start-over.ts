'use client'

import { useLayoutEffect, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { lastStartOverIdOf } from '#domains/board/rules/start-over'

/** Calls `onStartOver` when a moderator starts the board over while this page is open. */
export function useOnStartOver(onStartOver: () => void): void {
  const latestId = useBoard(({ view }) => lastStartOverIdOf(view.acts))
  const knownId = useRef(latestId)

  useLayoutEffect(() => {
    if (latestId && latestId !== knownId.current) onStartOver()
    knownId.current = latestId
  })
}
