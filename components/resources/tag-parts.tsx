import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { formatMonth } from '#lib/date-format'
import { paths } from '#lib/paths'
import type { Discussion, TagView } from '#lib/resources/tags/view'

/** A tag's definition, which is plain text, and its source. */
export function TagDefinition({ tag: { definition, source } }: { tag: TagView }): ReactNode {
  return (
    <div className="grid min-w-0 max-w-[44rem] content-start gap-4 wrap-anywhere">
      <p dir="auto" className={definition ? 'whitespace-pre-line' : 'text-muted'}>
        {definition || 'No definition yet.'}
      </p>
      {source ? (
        <p className="fact text-muted">
          Source:{' '}
          <a href={source} rel="noopener">
            {URL.parse(source)?.hostname.replace(/^www\./, '')}
          </a>
        </p>
      ) : null}
    </div>
  )
}

export function DiscussionList({ discussions }: { discussions: readonly Discussion[] }): ReactNode {
  return (
    <ul className="grid gap-x-12 border-line border-t md:grid-cols-2">
      {discussions.map(({ event, topic, day }) => {
        const href = topic ? paths.topic(event.slug, topic.slug) : paths.notes(event.slug)
        return (
          <li key={href} className="min-w-0 border-line border-b py-4 wrap-anywhere">
            <h3 dir="auto" className="text-body leading-snug">
              <TextLink href={href}>{(topic ?? event).title}</TextLink>
            </h3>
            <p className="fact mt-1 text-muted">
              {[formatMonth(new Date(day), 'UTC'), topic && event.title].filter(Boolean).join(' · ')}
            </p>
          </li>
        )
      })}
    </ul>
  )
}
