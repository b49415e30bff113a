import Link from 'next/link'
import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { formatDay, formatMonth } from '#lib/date-format'
import { kinds } from '#lib/search/rules-kinds'
import type { Excerpt, SearchResult } from '#lib/search/schema'
import { withAnd } from '#lib/wording'

const labels: Readonly<Record<string, string>> = {
  cancelled: 'Canceled',
  organizer: 'Organizer',
  'study-notes': 'Study notes',
  topic: 'Topic page',
}

/** The search results: title, facts, and the text around the match. */
export function SearchResults({ results }: { results: readonly SearchResult[] }): ReactNode {
  return (
    <ul className="border-line border-t">
      {results.map((result) => (
        <li key={`${result.kind} ${result.id}`} className="border-line border-b py-4">
          <h2 dir="auto" className="text-body leading-snug wrap-anywhere">
            <ResultLink {...result} />
          </h2>
          <p className="fact mt-1 text-muted wrap-anywhere">
            {factsOf(result)} {result.draft ? <Badge>Draft</Badge> : null}
          </p>
          {result.excerpt.length > 0 ? (
            <p dir="auto" className="mt-1 max-w-[70ch] text-muted wrap-anywhere">
              <Marked parts={result.excerpt} />
            </p>
          ) : null}
          {result.missing.length > 0 ? (
            <p className="mt-1 text-fine text-muted wrap-anywhere">Doesn’t match: {result.missing.join(', ')}</p>
          ) : null}
        </li>
      ))}
    </ul>
  )
}

function ResultLink({ href, title }: Pick<SearchResult, 'href' | 'title'>): ReactNode {
  if (href === null) return title
  return (
    <Link href={href} prefetch={false}>
      {title}
    </Link>
  )
}

/** The facts of a result: its kind, event and date, and when a resource came up. */
export function factsOf({ kind, label, event, date, mentioned }: SearchResult): string {
  const what = label === null || label === 'member' ? kinds[kind].name : (labels[label] ?? capital(label))
  const day = date && (kind === 'resource' ? date.slice(0, 4) : formatDay(startOf(date), 'UTC'))
  return [what, event, day, mentionsOf(mentioned)].filter(Boolean).join(' · ')
}

const startOf = (day: string) => new Date(`${day}T00:00:00Z`)

function mentionsOf(days: readonly string[]): string {
  const months = [...new Set(days.map((day) => formatMonth(startOf(day), 'UTC')))]
  if (months.length === 0) return ''
  return `Mentioned in ${withAnd(months.length > 3 ? [...months.slice(0, 2), 'earlier'] : months)}`
}

const capital = (word: string) => word.charAt(0).toUpperCase() + word.slice(1)

function Marked({ parts }: { parts: Excerpt }): ReactNode {
  return parts.map(({ text, match }, at) => {
    // The parts keep their order, so that their position identifies them.
    const key = `${at} ${text}`
    return match ? (
      <mark key={key} className="rounded-sm bg-rim-soft text-ink">
        {text}
      </mark>
    ) : (
      <span key={key}>{text}</span>
    )
  })
}
