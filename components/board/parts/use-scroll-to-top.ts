'use client'

import { useEffect, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { noteBeingTyped } from './focus-fields.ts'

/** Shows the top of the page when its layout changes, and when a topic starts, unless a note is being typed. */
export function useScrollToTop(layout: string): void {
  const topicId = useBoard(({ view }) => view.current?.topicId)
  const last = useRef({ layout, topicId })

  useEffect(() => {
    const before = last.current
    last.current = { layout, topicId }

    const hasNewTopic = topicId !== undefined && topicId !== before.topicId
    if (layout !== before.layout || (hasNewTopic && !noteBeingTyped())) scrollTo(0, 0)
  }, [layout, topicId])
}
