import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { resourceKindOf, resourceKinds } from '#domains/resources/library/view'
import { kinds } from '#domains/search/rules-searchable-kinds'
import type { Excerpt, SearchResult } from '#domains/search/schema'
import { perLanguage } from '#lib/language'
import { directionOf } from '#lib/text/unicode'
import { joinWithAnd } from '#lib/text/wording'
import { formatLocalDay, formatLocalMonth } from '#lib/time/local-format'
import { t, tIn } from '#lib/translation/t'
import { IconListRow } from './icon-list-row.tsx'
import type { IconKind } from './item-kind-icon.tsx'
import { withEarlyMatch } from './shorten-excerpt.ts'

const labels = perLanguage(
  (): Readonly<Record<string, string>> => ({
    ...Object.fromEntries(Object.entries(resourceKinds()).map(([kind, { one }]) => [kind, one])),
    tag: t('Tag'),
    cancelled: t('Canceled'),
    organizer: t('Organizer'),
    'study-notes': t('Study notes'),
    topic: t('Topic page'),
  }),
)

export function SearchResults({ results }: { results: readonly SearchResult[] }): ReactNode {
  return (
    <ul className="card entry-rows">
      {results.map((result) => (
        <IconListRow
          key={`${result.kind} ${result.id}`}
          as="h2"
          kind={iconKindOf(result)}
          title={result.title}
          href={result.href}
          textDirection={directionOf(result.excerpt.map(({ text }) => text).join(''))}
          facts={
            <>
              {resultDetailsOf(result)}
              {result.missing.length > 0
                ? ` · ${t('Doesn’t match: {words}', { words: result.missing.join(', ') })}`
                : null}{' '}
              {result.draft ? <Badge>{t('Draft')}</Badge> : null}
            </>
          }
        >
          {result.excerpt.length > 0 ? (
            <span className="line-clamp-2">
              <HighlightedExcerpt parts={withEarlyMatch(result.excerpt)} />
            </span>
          ) : null}
        </IconListRow>
      ))}
    </ul>
  )
}

export function iconKindOf({ kind, label }: SearchResult): IconKind {
  if (kind === 'resource') return resourceKindOf(label ?? '')
  return label === 'tag' ? 'tag' : kind
}

export function resultDetailsOf({ kind, label, event, date, mentioned }: SearchResult): string {
  const what = labels()[label ?? ''] ?? kinds[kind].name()
  const day = date && (kind === 'resource' ? date.slice(0, 4) : formatLocalDay(startOf(date)))
  return [what, event, day, mentionMonthsText(mentioned)].filter(Boolean).join(' · ')
}

const startOf = (day: string) => new Date(`${day}T00:00:00Z`)

function mentionMonthsText(days: readonly string[]): string {
  const months = [...new Set(days.map((day) => formatLocalMonth(startOf(day))))]
  if (months.length === 0) return ''
  return t('Mentioned in {months}', {
    months: joinWithAnd(
      months.length > 3 ? [...months.slice(0, 2), tIn('last in a list of months', 'earlier')] : months,
    ),
  })
}

function HighlightedExcerpt({ parts }: { parts: Excerpt }): ReactNode {
  return parts.map(({ text, match }, at) => {
    // The excerpt's parts are never reordered, so the index is a stable key.
    const key = `${at} ${text}`
    return match ? (
      <mark key={key} className="bg-rim-soft font-semibold text-ink">
        {text}
      </mark>
    ) : (
      <span key={key}>{text}</span>
    )
  })
}
