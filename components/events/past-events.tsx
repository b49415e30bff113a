import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { cx } from '#components/ui/cx.ts'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { formatDate } from '#lib/date-format'
import type { EventView } from '#lib/events/view'
import type { Teaser } from '#lib/notes/highlights/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { cutAtWord, directionOf } from '#lib/unicode'
import { EventCover } from './event-cover.tsx'

type Props = {
  events: readonly EventView[]
  /** Each event's photo, first topic and number of topics, by event id. */
  teasers: ReadonlyMap<string, Teaser>
}

export function PastEvents({ events, teasers }: Props): ReactNode {
  return (
    <ul className="past-events">
      {events.map((event) => {
        const { id, slug, title, startsAt, timeZone, status, came, hasNotes } = event
        const { photo, topic, topics = 0 } = teasers.get(id) ?? {}
        return (
          <li key={id}>
            <EventCover
              event={event}
              photo={photo}
              shape="card"
              simple
              lazy
              className={cx(status === 'cancelled' && 'grayscale')}
            />
            <h3 dir={directionOf(title)}>
              <TextLink href={hasNotes ? paths.notes(slug) : paths.event(slug)} className="card-link static">
                {title}
              </TextLink>
            </h3>
            <p>
              <time dateTime={startsAt} className="block">
                {formatDate(new Date(startsAt), timeZone)}
              </time>
              {came
                ? `${t('{count, plural, one {# came} other {# came}}', { count: came })}${hasNotes ? ' · ' : ''}`
                : null}
              {hasNotes ? t('Notes') : null} <DraftOrCanceledBadge status={status} />
            </p>
            {topic ? (
              <p className="max-sm:hidden">
                <TopicTeaser topic={topic} more={topics - 1} />
              </p>
            ) : null}
          </li>
        )
      })}
    </ul>
  )
}

function TopicTeaser({ topic, more }: { topic: string; more: number }): ReactNode {
  const quote = <q dir={directionOf(topic)}>{cutAtWord(topic, 80)}</q>
  return more > 0
    ? tRich('{topic} and {count, plural, one {# more} other {# more}}', { topic: quote, count: more })
    : quote
}

export function DraftOrCanceledBadge({ status }: { status: EventView['status'] }): ReactNode {
  if (status === 'published') return null
  return status === 'draft' ? <Badge>{t('Draft')}</Badge> : <Badge tone="no">{t('Canceled')}</Badge>
}
