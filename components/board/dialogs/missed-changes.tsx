'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'

/** What happened while the page was disconnected. Opening the list ends the board's message about it. */
export function MissedChanges(): ReactNode {
  const { store } = useBoardLive()
  const [missed] = useState(store.get().missed)
  useEffect(() => store.setMissed([]), [store])

  return (
    <ul className="list-disc ps-5">
      {missed.map(({ text }) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  )
}
