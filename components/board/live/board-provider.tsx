'use client'

import {
  createContext,
  type ReactNode,
  use,
  useCallback,
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'
import type { BoardServer } from './board-api-client.ts'
import { type BoardLive, createBoardLive, type InitialBoardState } from './live-board.ts'
import { SignInNotice } from './sign-in-notice.tsx'
import type { BoardState } from './store.ts'

const BoardContext = createContext<BoardLive | null>(null)

type Props = {
  first: InitialBoardState
  /** Creates a backend to use instead of the site's API. Only the practice board passes one. */
  serve?: (() => BoardServer) | undefined
  /** For the wall (projector view): the number of the table to show while the room is split into tables. */
  table?: number | undefined
  children: ReactNode
}

export function BoardProvider({ first, serve, table, children }: Props): ReactNode {
  const [live] = useState(() => createBoardLive(first, serve?.(), table))
  useEffect(() => live.start(), [live])
  useEffect(() => live.adoptSignIn(first), [live, first])
  return (
    <BoardContext value={live}>
      <NoticeWhenLockedOut />
      {children}
    </BoardContext>
  )
}

function NoticeWhenLockedOut(): ReactNode {
  return useBoard(({ connectionState }) => connectionState === 'locked-out') ? <SignInNotice /> : null
}

/** Returns the board's actions and clock. The object never changes, so this hook causes no re-render. */
export function useBoardLive(): BoardLive {
  const live = use(BoardContext)
  if (!live) throw new Error('useBoard needs a BoardProvider around it.')
  return live
}

/** Re-renders only when the selected value changes. Pass `same` if `select` returns a new object each time. */
export function useBoard<T>(select: (state: BoardState) => T, same: (a: T, b: T) => boolean = Object.is): T {
  const { store } = useBoardLive()
  const last = useRef<{ value: T } | null>(null)
  const read = useCallback((): T => {
    const value = select(store.get())
    if (last.current && same(last.current.value, value)) return last.current.value
    last.current = { value }
    return value
  }, [store, select, same])
  return useSyncExternalStore(store.subscribe, read, read)
}
