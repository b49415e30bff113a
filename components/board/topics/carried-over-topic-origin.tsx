'use client'

import { Fragment, type ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { earlierTopicKey } from '#lib/board/rules/carry-over'
import { disambiguateGuestName } from '#lib/board/view/duplicate-names'
import type { Origin } from '#lib/board/view/topic-origin'
import type { TopicView } from '#lib/board/view/view'
import { formatMonthAndDay } from '#lib/date-format'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { formatCount } from '#lib/wording'
import { useEarlierTopics } from './earlier-topics-context.tsx'

type Props = { topic: Pick<TopicView, 'title' | 'hidden'>; carried: NonNullable<TopicView['carried']> }

/** Says where a carried-over topic came from. For a hidden topic, its earlier title is left out. */
export function CarriedOverTopicOrigin({ topic: { title, hidden }, carried }: Props): ReactNode {
  const { origins } = useEarlierTopics()
  const known = origins.get(earlierTopicKey(carried))
  const origin = hidden && known ? { ...known, title } : known
  return (
    <p className="fact text-muted wrap-anywhere">
      {origin ? <TopicHistoryText origin={origin} title={title} /> : t('Carried over from an earlier event')}
    </p>
  )
}

/**
 * A carried-over topic's history, such as "Proposed by Ana on April 16, 3 votes · carried over from May 21". Each date
 * links to that event's notes, if there are any.
 */
export function TopicHistoryText({ origin, title }: { origin: Origin; title: string }): ReactNode {
  const { by, guest, anonymous, meetings, title: first = title } = origin
  const name = useBoard(({ view }) => by && disambiguateGuestName({ name: by, guest }, view.people))
  const who = anonymous ? ' anonymously' : name ? ` by ${bidiIsolate(name)}` : ''
  const as = first === title ? '' : ` as “${bidiIsolate(first)}”`
  return meetings.map(({ slug, title: meeting, date, votes, notes }, at) => {
    const day = formatMonthAndDay(new Date(date), 'UTC')
    return (
      <Fragment key={slug}>
        {at === 0 ? `Proposed${who}${as} on ` : ' · carried over from '}
        {notes ? (
          <TextLink href={paths.notes(slug)}>
            {day}
            <span className="sr-only">, notes of {meeting}</span>
          </TextLink>
        ) : (
          day
        )}
        {votes > 0 ? `, ${formatCount(votes, 'vote')}` : null}
      </Fragment>
    )
  })
}
