import type { ReactNode } from 'react'
import { DraftOrCanceledBadge } from '#components/events/draft-or-canceled-badge.tsx'
import { EventCover } from '#components/events/event-cover.tsx'
import { SmallEventCard } from '#components/events/small-event-card.tsx'
import { Section } from '#components/layout/page.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { topicInNotesPath } from '#domains/notes/topics/view'
import { type ListedMeeting, type MeetingDetails, splitLatestFromRest } from '#domains/notes/view-list'
import { paths } from '#lib/paths'
import { cutAtWord, directionOf } from '#lib/text/unicode'
import { formatDate, formatMonthAndDay, formatShortMonthAndDay, isFarAhead } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

const maxShownTopics = 10
const maxTopicLength = 120

type Heading = 'h2' | 'h3'
type ListProps = { meetings: readonly ListedMeeting[] }

/** A page of the list of notes: the latest meetings in full, then a row for each other one under its year. */
export function NotesList({ meetings, isFirstPage }: ListProps & { isFirstPage: boolean }): ReactNode {
  const { latest, rest } = isFirstPage ? splitLatestFromRest(meetings) : { latest: [], rest: meetings }

  return (
    <>
      {latest.length > 0 ? <LatestMeetings meetings={latest} heading="h2" /> : null}
      {[...Map.groupBy(rest, ({ year }) => year)].map(([year, ofYear]) => (
        <section key={year} className="notes-list-year">
          <h2>{continuesYear(latest.at(-1), ofYear) ? t('Earlier in {year}', { year }) : year}</h2>
          <ul>
            {ofYear.map((meeting) => (
              <MeetingRow key={meeting.id} meeting={meeting} />
            ))}
          </ul>
        </section>
      ))}
    </>
  )
}

/** Whether the rows of a year all took place earlier in the year of the meeting above them. */
function continuesYear(above: ListedMeeting | undefined, rows: readonly ListedMeeting[]): boolean {
  return rows.every(({ year, startsAt }) => year === above?.year && startsAt <= above.startsAt)
}

/** The top of the list of notes, for other pages. */
export function PastEventsSection({ meetings }: ListProps): ReactNode {
  if (meetings.length === 0) return null

  return (
    <Section
      className="notes-list-short"
      title={t('Past events')}
      aside={<TextLink href={paths.allNotes()}>{t('See all notes')}</TextLink>}
    >
      <LatestMeetings meetings={meetings} heading="h3" />
    </Section>
  )
}

function LatestMeetings({ meetings, heading }: ListProps & { heading: Heading }): ReactNode {
  return (
    <ul className="notes-list-latest">
      {meetings.map((meeting) =>
        meeting.details ? (
          <MeetingInFull key={meeting.id} meeting={meeting} details={meeting.details} heading={heading} />
        ) : (
          <MeetingWithoutNotes key={meeting.id} meeting={meeting} heading={heading} />
        ),
      )}
    </ul>
  )
}

/** The day of a meeting that has no year above it. A recent one needs none. */
function dayOf({ startsAt, timeZone }: ListedMeeting): string {
  return isFarAhead(new Date(), startsAt) ? formatDate(startsAt, timeZone) : formatMonthAndDay(startsAt, timeZone)
}

type MeetingProps = { meeting: ListedMeeting; heading: Heading }

function MeetingInFull({ meeting, details, heading }: MeetingProps & { details: MeetingDetails }): ReactNode {
  const { came, photo } = details

  return (
    <li className="notes-list-meeting">
      <div className="notes-list-meeting-head">
        <EventCover event={meeting.covered} photo={photo} shape="card" simple lazy />
        <div>
          <MeetingTitle meeting={meeting} heading={heading} />
          <p className="fact text-muted">
            <time dateTime={meeting.startsAt.toISOString()}>{dayOf(meeting)}</time>
            {came ? ` · ${t('{count, plural, one {# came} other {# came}}', { count: came })}` : null}{' '}
            <DraftOrCanceledBadge status={meeting.status} />
          </p>
        </div>
      </div>
      {meeting.topics.length > 0 ? (
        <TopicsWithQuotes meeting={meeting} />
      ) : (
        <p dir={directionOf(meeting.excerpt)} className="notes-list-quote">
          {meeting.excerpt}
        </p>
      )}
    </li>
  )
}

function MeetingWithoutNotes({ meeting, heading }: MeetingProps): ReactNode {
  const instead = insteadOfNotes(meeting)

  return (
    <SmallEventCard event={meeting.covered} status={meeting.status}>
      <MeetingTitle meeting={meeting} heading={heading} />
      <p className="fact text-muted">
        <time dateTime={meeting.startsAt.toISOString()}>{dayOf(meeting)}</time>
        {instead ? <> · {instead}</> : null}
      </p>
    </SmallEventCard>
  )
}

function insteadOfNotes(meeting: ListedMeeting): ReactNode {
  if (meeting.status === 'cancelled') return <DraftOrCanceledBadge status={meeting.status} />
  if (meeting.hasNotesOnBoard) return <BoardNotesLink slug={meeting.slug} />

  return meeting.notesAreComing ? t('Notes aren’t up yet.') : null
}

/** `relative` keeps it clickable over the title's link, which covers the whole card or row. */
function BoardNotesLink({ slug }: { slug: string }): ReactNode {
  return (
    <a href={paths.boardNotes(slug)} className="text-link relative py-1">
      {t('See the topics')}
    </a>
  )
}

function MeetingTitle({ meeting: { slug, title, hasNotes }, heading: Title }: MeetingProps): ReactNode {
  return (
    <Title dir={directionOf(title)} className="notes-list-title">
      <TextLink href={hasNotes ? paths.notes(slug) : paths.event(slug)} className="card-link static">
        {title}
      </TextLink>
    </Title>
  )
}

function TopicsWithQuotes({ meeting: { slug, topics } }: { meeting: ListedMeeting }): ReactNode {
  const shown = topics.length > maxShownTopics ? topics.slice(0, maxShownTopics - 1) : topics

  return (
    <ul className="notes-list-topics">
      {shown.map((topic) => (
        <li
          key={topic.slug}
          dir={directionOf(topic.title)}
          className={topic.quote?.isTakeaway ? 'notes-list-takeaway' : undefined}
        >
          <TextLink href={topicInNotesPath(slug, topic.slug)} className="card-link static">
            {cutAtWord(topic.title, maxTopicLength)}
          </TextLink>
          {topic.quote ? (
            <p dir={directionOf(topic.quote.text)} className="notes-list-quote">
              {topic.quote.text}
            </p>
          ) : null}
        </li>
      ))}
      {shown.length < topics.length ? (
        <li className="fact text-muted">{t('and {count} more', { count: topics.length - shown.length })}</li>
      ) : null}
    </ul>
  )
}

function MeetingRow({ meeting }: { meeting: ListedMeeting }): ReactNode {
  const { startsAt, timeZone, status, topics, excerpt } = meeting

  return (
    <li className="notes-list-row">
      <div>
        <MeetingTitle meeting={meeting} heading="h3" />
        <time dateTime={startsAt.toISOString()} className="fact text-muted">
          {formatShortMonthAndDay(startsAt, timeZone)}
        </time>
      </div>
      <p>
        <DraftOrCanceledBadge status={status} />
        {meeting.hasNotesOnBoard && status !== 'cancelled' ? <BoardNotesLink slug={meeting.slug} /> : null}
        {excerpt ? <bdi>{excerpt}</bdi> : null}
        {topics.slice(0, maxShownTopics).map(({ slug, title }) => (
          <span key={slug} className="notes-list-row-topic">
            <bdi>{cutAtWord(title, maxTopicLength)}</bdi>{' '}
          </span>
        ))}
      </p>
    </li>
  )
}
