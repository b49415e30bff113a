'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { fetchBoard } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardView, LineView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { ColumnHeading } from './topic-columns.tsx'

/** How many takeaways fit below the discussed topics. */
const maxTakeaways = 2

/** How long to wait for further changes before the notes are fetched again. */
const debounceMs = 300

/**
 * The board with its notes, for the projector. The public stream omits private notes, so this hook fetches them with
 * the browser's session, and returns null until they arrive.
 */
export function useBoardViewWithNotes(): BoardView | null {
  const { boardId, practice } = useBoardLive()
  const view = useBoard((state) => state.view)
  const version = view.notesWithheld && !practice ? view.version : null
  const [own, setOwn] = useState<BoardView | null>(null)
  useEffect(() => {
    if (version === null) return
    let isLatest = true
    const read = async () => {
      const board = await fetchBoard(boardId).catch(() => null)
      if (isLatest) setOwn(board)
    }
    const timer = setTimeout(read, debounceMs)
    return () => {
      isLatest = false
      clearTimeout(timer)
    }
  }, [boardId, version])
  // Take the topics from the public view: if a moderator is signed in, the fetched board has hidden topics' titles.
  return version === null ? view : own && { ...own, topics: view.topics }
}

/** The latest takeaways and decisions, latest first. With `table`, only that table's. */
export function latestTakeaways({ lines, topics }: BoardView, table: number | undefined): LineView[] {
  const isHere = (topicId: string) => !table || topics.some((topic) => topic.id === topicId && topic.table === table)
  return lines
    .filter(({ kind, hidden, topicId }) => (kind === 'takeaway' || kind === 'decision') && !hidden && isHere(topicId))
    .slice(-maxTakeaways)
    .toReversed()
}

/** Lists the latest takeaways, so that the room sees what is being written down. */
export function LatestTakeaways({ takeaways }: { takeaways: readonly LineView[] }): ReactNode {
  if (takeaways.length === 0) return null
  return (
    <AutoFitPages heading={<ColumnHeading title={t('Latest takeaways')} />} className="wall-list">
      <ul>
        {takeaways.map(({ id, text }) => (
          <li key={id} dir={directionOf(text)} className="wall-takeaway">
            {text}
          </li>
        ))}
      </ul>
    </AutoFitPages>
  )
}
