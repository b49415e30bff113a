'use client'

import { createContext, type ReactNode, use, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { fetchEarlierTopics } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { authorsAreHidden } from '#domains/board/model/state'
import { earlierTopicKey } from '#domains/board/rules/carry-over'
import type { Earlier, EarlierTopic, Origin } from '#domains/board/view/topic-origin'

type EarlierTopicsValue = {
  waiting: readonly EarlierTopic[]
  reading?: Earlier['reading']
  origins: ReadonlyMap<string, Origin>
  reload: () => void
  /** The keys of the topics that the viewer dropped on this page. They stay in `waiting`, so that their Undo does. */
  dropped: readonly string[]
  markDropped: (key: string, isDropped: boolean) => void
}

const noEarlierTopics: Earlier = { waiting: [], carried: [] }
const EarlierContext = createContext<EarlierTopicsValue>({
  waiting: [],
  origins: new Map(),
  reload: () => undefined,
  dropped: [],
  markDropped: () => undefined,
})

/** Returns the topics left over from earlier boards. They come with the page and are refetched, not streamed. */
export function useEarlierTopics(): EarlierTopicsValue {
  return use(EarlierContext)
}

/** The maximum random delay before fetching, so that not all clients send their request at once. */
const jitterMs = 2_000

type Props = { first?: Earlier | undefined; children: ReactNode }

/**
 * Provides the topics of earlier boards. It refetches them when `reload` is called, when this board gets a carried-over
 * topic that is not among them, when the board reopens, and when the viewer gains or loses the right to see authors.
 */
export function EarlierTopicsProvider({ first = noEarlierTopics, children }: Props): ReactNode {
  const { boardId, practice } = useBoardLive()
  const { earlier, setEarlier, dropped, markDropped } = useEarlierWithDrops(first)
  const maySeeNames = useBoard(({ joined, me, view }) => joined && (me?.moderator === true || !authorsAreHidden(view)))
  const [loadedWithNames, setReadAs] = useState(maySeeNames)
  const reload = useCallback(() => {
    if (!practice) fetchEarlierTopics(boardId).then(setEarlier, () => undefined)
  }, [boardId, practice, setEarlier])
  const origins = useMemo(
    () => new Map([...earlier.waiting, ...earlier.carried].map((origin) => [earlierTopicKey(origin), origin])),
    [earlier],
  )
  const unknown = useBoard(({ view }) =>
    view.topics.some(({ carried }) => carried !== undefined && !origins.has(earlierTopicKey(carried))),
  )
  useEffect(() => {
    if (!unknown) return
    const timer = setTimeout(reload, Math.random() * jitterMs)
    return () => clearTimeout(timer)
  }, [unknown, reload])
  useEffect(() => {
    if (maySeeNames === loadedWithNames) return
    setReadAs(maySeeNames)
    reload()
  }, [maySeeNames, loadedWithNames, reload])
  useOnReopening(reload)
  const known = useMemo(
    () => ({ waiting: earlier.waiting, reading: earlier.reading, origins, reload, dropped, markDropped }),
    [earlier, origins, reload, dropped, markDropped],
  )
  return <EarlierContext value={known}>{children}</EarlierContext>
}

/** The server leaves out dropped topics, so `setEarlier` puts the viewer's drops back in their places. */
function useEarlierWithDrops(first: Earlier) {
  const [state, setState] = useState({ earlier: first, dropped: [] as string[] })

  const setEarlier = useCallback((loaded: Earlier) => {
    setState(({ earlier, dropped }) => {
      const isDropped = (topic: EarlierTopic) => dropped.includes(earlierTopicKey(topic))
      const waiting = loaded.waiting.filter((topic) => !isDropped(topic))
      for (const [at, topic] of earlier.waiting.entries()) if (isDropped(topic)) waiting.splice(at, 0, topic)
      return { earlier: { ...loaded, waiting }, dropped }
    })
  }, [])

  const markDropped = useCallback((key: string, isDropped: boolean) => {
    setState(({ earlier, dropped }) => ({
      earlier,
      dropped: isDropped ? [...dropped, key] : dropped.filter((other) => other !== key),
    }))
  }, [])

  return { ...state, setEarlier, markDropped }
}

/** A page that was loaded while its board was closed has no waiting topics. */
function useOnReopening(reload: () => void): void {
  const isClosed = useBoard(({ view }) => view.stage === 'closed')
  const wasClosed = useRef(isClosed)

  useEffect(() => {
    if (wasClosed.current && !isClosed) reload()
    wasClosed.current = isClosed
  }, [isClosed, reload])
}
