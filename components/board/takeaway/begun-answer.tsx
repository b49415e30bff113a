'use client'

import type { ReactNode } from 'react'
import { useBegunTopic } from './answers-context.tsx'
import { TakeawayNote } from './takeaway-note.tsx'

/** Lets someone finish their answer after the room has gone back to proposing or voting. */
export function BegunAnswer(): ReactNode {
  const topic = useBegunTopic()
  if (!topic) return null

  return (
    <div className="basis-full">
      <TakeawayNote key={topic.id} topic={topic} className="max-w-lg" />
    </div>
  )
}
