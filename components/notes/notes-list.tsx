import Link from 'next/link'
import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { Card } from '#components/ui/card.tsx'
import { LinkProgress } from '#components/ui/nav-link.tsx'
import { formatDay } from '#lib/date-format'
import type { NotesListItem } from '#lib/notes/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'

const maxShownTopics = 4
const cardsAboveFold = 3

export function NotesList({ notes }: { notes: readonly NotesListItem[] }): ReactNode {
  return (
    <ul className="grid grid-cols-1 gap-5 sm:grid-cols-2 lg:grid-cols-3">
      {notes.map(({ slug, title, startsAt, timeZone, topics, excerpt, covered, photo }, at) => (
        <Card key={slug} as="li" className="card-linked p-2.5">
          <EventCover
            event={covered}
            photo={photo}
            shape="card"
            simple
            lazy={at >= cardsAboveFold}
            className="aspect-video"
          />
          <div className="p-3 wrap-anywhere">
            <p className="fact text-muted">
              <time dateTime={startsAt}>{formatDay(new Date(startsAt), timeZone)}</time>
            </p>
            <h2 dir={directionOf(title)} className="mt-1 text-lead leading-tight">
              <Link href={paths.notes(slug)} prefetch={false} className="card-link">
                {title}
                <LinkProgress />
              </Link>
            </h2>
            <div className="mt-2.5 text-[0.9375rem] text-muted leading-snug">
              {topics.length > 0 ? <Topics topics={topics} /> : <p dir={directionOf(excerpt)}>{excerpt}</p>}
            </div>
          </div>
        </Card>
      ))}
    </ul>
  )
}

function Topics({ topics }: { topics: readonly string[] }): ReactNode {
  const shown = topics.length > maxShownTopics ? topics.slice(0, maxShownTopics - 1) : topics
  return (
    <ul className="grid list-disc gap-1 ps-4 marker:text-rim">
      {shown.map((topic, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: topics can have the same title, and their order does not change
        <li key={at}>
          <bdi dir={directionOf(topic)}>{topic}</bdi>
        </li>
      ))}
      {shown.length < topics.length ? (
        <li className="list-none">{t('and {count} more', { count: topics.length - shown.length })}</li>
      ) : null}
    </ul>
  )
}
