'use client'

import { useEffect, useRef, useState } from 'react'
import { useBoardLive } from '#components/board/live/context.tsx'
import type { SimilarTopics } from '#lib/notes/schema-similar'
import { paths } from '#lib/paths'
import { wordsToFind } from '#lib/search/rules'
import { counted } from '#lib/wording'

/** Delay between the last keystroke and the lookup. */
const pauseMs = 350

const nothing: SimilarTopics = { here: [], earlier: [] }

/** Looks up topics similar to the typed text, debounced. Fails silently, because suggestions are optional. */
export function useSimilarTopics(typed: string): SimilarTopics {
  const { boardId, practice, store } = useBoardLive()
  const [found, setFound] = useState(nothing)
  const words = wordsToFind(typed)
  const told = useRef('')
  useEffect(() => {
    if (words === null || practice) {
      setFound(nothing)
      return
    }
    const asked = new AbortController()
    const timer = setTimeout(() => {
      lookUp(boardId, words, asked.signal).then(setFound, () => {
        if (!asked.signal.aborted) setFound(nothing)
      })
    }, pauseMs)
    return () => {
      clearTimeout(timer)
      asked.abort()
    }
  }, [boardId, practice, words])
  useEffect(() => {
    const all = [...found.here.map(({ topicId }) => topicId), ...found.earlier.map(({ href, title }) => href + title)]
    const known = told.current
    told.current = all.join(' ')
    if (all.length > 0 && told.current !== known) store.announce(`${counted(all.length, 'similar topic')}.`)
  }, [found, store])
  return words === null ? nothing : found
}

async function lookUp(boardId: string, words: string, signal: AbortSignal): Promise<SimilarTopics> {
  const answer = await fetch(paths.api.boardSimilar(boardId, words), { signal })
  if (!answer.ok) throw new Error(`The lookup answered ${answer.status}.`)
  return answer.json()
}
