'use client'

import { useEffect, useRef, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { SimilarTopics } from '#domains/notes/topics/schema-similar-topics'
import { similarityKeywordsOf } from '#domains/search/rules-title-similarity'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const debounceMs = 350

/** The similar topics, and the components that show them, which are downloaded with the first lookup. */
type Found = SimilarTopics & { components?: typeof import('./similar-topics.tsx') }

const noResults: Found = { here: [], earlier: [] }

/** Looks up topics similar to the typed text, debounced. Fails silently, because suggestions are optional. */
export function useSimilarTopics(typed: string): Found {
  const { boardId, practice, store } = useBoardLive()
  const [found, setFound] = useState(noResults)
  const words = similarityKeywordsOf(typed)
  const lastAnnounced = useRef('')
  useEffect(() => {
    if (words === null || practice) {
      setFound(noResults)
      return
    }
    const request = new AbortController()
    const timer = setTimeout(() => {
      fetchSimilarTopics(boardId, words, request.signal).then(setFound, () => {
        if (!request.signal.aborted) setFound(noResults)
      })
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      request.abort()
    }
  }, [boardId, practice, words])
  useEffect(() => {
    const all = [...found.here.map(({ topicId }) => topicId), ...found.earlier.map(({ href, title }) => href + title)]
    const known = lastAnnounced.current
    lastAnnounced.current = all.join(' ')
    if (all.length > 0 && lastAnnounced.current !== known)
      store.announce(t('{count, plural, one {# similar topic} other {# similar topics}}.', { count: all.length }))
  }, [found, store])
  return words === null ? noResults : found
}

async function fetchSimilarTopics(boardId: string, words: string, signal: AbortSignal): Promise<Found> {
  const [answer, components] = await Promise.all([
    fetch(paths.api.boardSimilar(boardId, words), { signal }),
    import('./similar-topics.tsx'),
  ])
  if (!answer.ok) throw new Error(`The lookup answered ${answer.status}.`)
  return { ...(await answer.json()), components }
}
