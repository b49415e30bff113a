'use client'

import { useEffect, useState } from 'react'
import { paths } from '#lib/paths'
import type { SearchAnswer, SearchResult } from '#lib/search/schema'

/** Delay between the last keystroke and the search. */
const pauseMs = 200
const most = 8

/** A search result that has a link. */
export type Suggestion = SearchResult & { href: string }

/** `found` is null until the server has responded. `similar` is true if no suggestion is an exact match. */
type Suggestions = { found: Suggestion[] | null; similar: boolean }

const none: Suggestions = { found: null, similar: false }

/** Fetches suggestions for the typed text, debounced. Errors are ignored here, since the search page shows them. */
export function useSuggestions(typed: string): Suggestions {
  const [found, setFound] = useState(none)
  const text = typed.trim()
  useEffect(() => {
    if (text === '') {
      setFound(none)
      return
    }
    const asked = new AbortController()
    const timer = setTimeout(() => {
      lookUp(text, asked.signal).then(setFound, () => {
        if (!asked.signal.aborted) setFound(none)
      })
    }, pauseMs)
    return () => {
      clearTimeout(timer)
      asked.abort()
    }
  }, [text])
  return text === '' ? none : found
}

async function lookUp(text: string, signal: AbortSignal): Promise<Suggestions> {
  const answer = await fetch(paths.api.search(text), { signal })
  if (!answer.ok) throw new Error(`The search answered ${answer.status}.`)
  const { results, similar } = (await answer.json()) as SearchAnswer
  const found = results.flatMap((result) => (result.href === null ? [] : [{ ...result, href: result.href }]))
  return { found: found.slice(0, most), similar: similar && found.length > 0 }
}
