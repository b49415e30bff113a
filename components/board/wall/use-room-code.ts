'use client'

import { useEffect, useState } from 'react'
import { fetchBoard } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'

/** The wall is a public page, so it asks for the code with the browser's cookies. Its own address never has the code. */
export function useRoomCode(isWanted: boolean): string | undefined {
  const { boardId } = useBoardLive()
  const acts = useBoard(({ view }) => view.acts)
  const connectionState = useBoard((state) => state.connectionState)
  const [code, setCode] = useState<string>()

  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of the code is in the log, and a new connection retries
  useEffect(() => {
    if (!isWanted) return

    let isLatest = true
    fetchBoard(boardId).then(
      ({ me }) => isLatest && setCode(me?.code),
      () => undefined,
    )
    return () => {
      isLatest = false
    }
  }, [boardId, isWanted, acts, connectionState])

  return code
}
