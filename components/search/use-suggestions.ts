'use client'

import { useEffect, useState } from 'react'
import type { SearchAnswer, SearchResult } from '#domains/search/schema'
import { paths } from '#lib/paths'

const debounceMs = 200
const maxSuggestions = 8

export type Suggestion = SearchResult & { href: string }

/** `found` is null until the server has responded. `similar` is true if no suggestion is an exact match. */
type Suggestions = { found: Suggestion[] | null; similar: boolean }

const noSuggestions: Suggestions = { found: null, similar: false }

/** Fetches suggestions for the typed text, debounced. Errors are ignored here, since the search page shows them. */
export function useSuggestions(typed: string): Suggestions {
  const [found, setFound] = useState(noSuggestions)
  const text = typed.trim()
  useEffect(() => {
    if (text === '') {
      setFound(noSuggestions)
      return
    }
    const controller = new AbortController()
    const timer = setTimeout(() => {
      fetchSuggestions(text, controller.signal).then(setFound, () => {
        if (!controller.signal.aborted) setFound(noSuggestions)
      })
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [text])
  return text === '' ? noSuggestions : found
}

async function fetchSuggestions(text: string, signal: AbortSignal): Promise<Suggestions> {
  const answer = await fetch(paths.api.search(text), { signal })
  if (!answer.ok) throw new Error(`The search answered ${answer.status}.`)
  const { results, similar } = (await answer.json()) as SearchAnswer
  const found = results.flatMap((result) => (result.href === null ? [] : [{ ...result, href: result.href }]))
  return { found: found.slice(0, maxSuggestions), similar: similar && found.length > 0 }
}
