'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { readHasTopicOnBoard } from '#components/events/remembered-topic-on-board.ts'

/** Leaves out the empty field for a topic if this tab has proposed one: the same answer would make a duplicate. */
export function UnlessTopicOnBoard({ eventId, children }: { eventId: string; children: ReactNode }): ReactNode {
  const wrapper = useRef<HTMLDivElement>(null)
  const [isLeftOut, setLeftOut] = useState(false)

  useEffect(() => {
    setLeftOut(readHasTopicOnBoard(eventId) && !wrapper.current?.querySelector('input')?.value)
  }, [eventId])

  return isLeftOut ? null : <div ref={wrapper}>{children}</div>
}
