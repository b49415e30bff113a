'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/context.tsx'
import type { LineView } from '#lib/board/view/view'
import { fetchBoard } from '../live/api.ts'
import { sameItems } from '../live/index.ts'

/** How many fit between the next topics and the QR code. */
const most = 2

/** In ms: how long changes are collected before the notes are read again. */
const gatherMs = 300

const latestOf = (lines: readonly LineView[]) =>
  lines
    .filter(({ kind, hidden }) => (kind === 'takeaway' || kind === 'decision') && !hidden)
    .slice(-most)
    .toReversed()

/**
 * The latest takeaways and decisions, latest first. If the notes are only for people who take part, the wall's public stream has
 * none. Then it reads them with this browser's own access, which is usually the moderator's.
 */
export function useTakeaways(): LineView[] {
  const { boardId } = useBoardLive()
  const inPublic = useBoard(({ view }) => latestOf(view.lines), sameItems)
  const version = useBoard(({ view }) =>
    view.settings.notesHidden && view.phase === 'discussing' ? view.version : null,
  )
  const [own, setOwn] = useState<LineView[]>([])
  useEffect(() => {
    if (version === null) return
    let isLatest = true
    const read = async () => {
      const board = await fetchBoard(boardId).catch(() => null)
      if (isLatest) setOwn(latestOf(board?.lines ?? []))
    }
    const timer = setTimeout(read, gatherMs)
    return () => {
      isLatest = false
      clearTimeout(timer)
    }
  }, [boardId, version])
  return version === null ? inPublic : own
}

/** Shows the room that someone is writing things down, and what. */
export function WallTakeaways({ takeaways }: { takeaways: readonly LineView[] }): ReactNode {
  if (takeaways.length === 0) return null
  return (
    <section aria-labelledby="takeaways" className="wall-queue wall-takeaways">
      <h2 id="takeaways" className="wall-label">
        Latest takeaways
      </h2>
      <ul>
        {takeaways.map(({ id, text }) => (
          <li key={id}>
            <span dir="auto">{text}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}
