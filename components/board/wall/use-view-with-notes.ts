'use client'

import { useEffect, useState } from 'react'
import { fetchBoard } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardView } from '#domains/board/view/view'

/** How long to wait for further changes before the notes are fetched again. */
const debounceMs = 300

/**
 * The board with its notes, for the projector. The public stream omits private notes, so this hook fetches them with
 * the browser's session, and returns null until they arrive.
 */
export function useBoardViewWithNotes(): BoardView | null {
  const { boardId } = useBoardLive()
  const view = useBoard((state) => state.view)
  const version = view.notesWithheld ? view.version : null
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
