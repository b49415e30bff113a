'use client'

import { Fragment, type ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate, voteCountText } from '#components/board/parts/labels-and-formatting.ts'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { earlierTopicKey } from '#domains/board/rules/carry-over'
import { disambiguateGuestName } from '#domains/board/view/duplicate-names'
import type { Origin } from '#domains/board/view/topic-origin'
import type { TopicView } from '#domains/board/view/view'
import { paths } from '#lib/paths'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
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
  const earlierTitle = first === title ? null : bidiIsolate(first)
  return meetings.map(({ slug, title: meeting, date, votes, notes }, at) => {
    const day = formatLocalMonthAndDay(new Date(date))
    const when = notes ? (
      <TextLink href={paths.notes(slug)}>
        {day}
        <span className="sr-only">, {t('notes of {title}', { title: meeting })}</span>
      </TextLink>
    ) : (
      day
    )
    return (
      <Fragment key={slug}>
        {at === 0 ? (
          proposedText({ date: when, title: earlierTitle, anonymous, name: name && bidiIsolate(name) })
        ) : (
          <> · {tRich('carried over from {date}', { date: when })}</>
        )}
        {votes > 0 ? `, ${voteCountText(votes)}` : null}
      </Fragment>
    )
  })
}

type Proposal = { date: ReactNode; title: string | null; anonymous: Origin['anonymous']; name: Origin['by'] }

function proposedText({ date, title, anonymous, name }: Proposal): ReactNode {
  if (anonymous)
    return title
      ? tRich('Proposed anonymously as “{title}” on {date}', { title, date })
      : tRich('Proposed anonymously on {date}', { date })
  if (name)
    return title
      ? tRich('Proposed by {name} as “{title}” on {date}', { name, title, date })
      : tRich('Proposed by {name} on {date}', { name, date })
  return title ? tRich('Proposed as “{title}” on {date}', { title, date }) : tRich('Proposed on {date}', { date })
}
