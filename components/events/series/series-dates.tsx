import type { ReactNode } from 'react'
import { StatusBadge } from '#components/events/overview/status-badge.tsx'
import { ModerationCell } from '#components/events/roles/moderation.tsx'
import { MoreMenu } from '#components/organize/more-menu.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { formatSettingNames } from '#domains/events/recurrence/rules-inherited-settings'
import { seriesName } from '#domains/events/recurrence/rules-titles'
import type { Moderation } from '#domains/events/roles/view'
import { isMeetingTime } from '#domains/events/rules-meeting-time'
import type { SeriesDate } from '#domains/events/series/view'
import { paths } from '#lib/paths'
import { formatDay, formatMonthAndDay } from '#lib/time/date-format'
import { localDateOf } from '#lib/time/dates'
import { formatDayBeside } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

type SeriesDatesProps = {
  seriesId: string
  dates: readonly SeriesDate[]
  /** Who moderates, by the id of the event. */
  moderation: ReadonlyMap<string, Moderation>
  now: Date
  skip: FormAction
  restore: FormAction
  hasEnded: boolean
}

export function SeriesDates({
  seriesId,
  dates,
  moderation,
  now,
  skip,
  restore,
  hasEnded,
}: SeriesDatesProps): ReactNode {
  return (
    <Table
      caption={t('Upcoming dates')}
      empty={
        <p className="text-muted">
          {hasEnded ? t('This series has no more dates. To go on, choose a later last date below.') : t('No date yet')}
        </p>
      }
      columns={[
        { label: t('When') },
        { label: t('Event') },
        { label: t('Moderator') },
        { label: t('Status') },
        { label: t('Going'), end: true },
        { label: t('Change'), hideLabel: true, end: true },
      ]}
      rows={dates.map((date) => ({
        key: date.date,
        cells: [
          <Timestamp key="when" at={date.startsAt} zone={date.timeZone} />,
          <EventTitleCell key="name" date={date} />,
          <DateModerators key="moderators" date={date} moderation={moderation} />,
          <DateStatus key="status" date={date} now={now} />,
          <GoingCount key="going" date={date} />,
          <DateAction key="change" seriesId={seriesId} date={date} skip={skip} restore={restore} />,
        ],
      }))}
    />
  )
}

function EventTitleCell({ date: { event, skippedEvent, timeZone } }: { date: SeriesDate }): ReactNode {
  if (skippedEvent)
    return (
      <TextLink href={paths.organizeEvent(skippedEvent.id)} className="wrap-anywhere">
        {/* Its number may now be another date's. */}
        <bdi>{seriesName(skippedEvent.title)}</bdi>
      </TextLink>
    )
  if (!event) return <span className="text-muted">{t('No event')}</span>
  return (
    <span>
      <TextLink
        href={paths.organizeEvent(event.id)}
        className="title-link wrap-anywhere max-sm:underline sm:font-semibold"
      >
        <bdi>{event.title}</bdi>
      </TextLink>
      {event.unannounced ? (
        <CellNote>
          {event.invitesAt
            ? t('Not announced. Invitation due {day}.', { day: formatMonthAndDay(event.invitesAt, timeZone) })
            : t('Not announced')}
        </CellNote>
      ) : null}
      {event.ownSettings.length > 0 ? (
        <span className="max-sm:sr-only">
          <CellNote>{t('Has its own {settings}', { settings: formatSettingNames(event.ownSettings) })}</CellNote>
        </span>
      ) : null}
    </span>
  )
}

function DateModerators({
  date: { event },
  moderation,
}: { date: SeriesDate } & Pick<SeriesDatesProps, 'moderation'>): ReactNode {
  const found = event && moderation.get(event.id)
  return found ? <ModerationCell eventId={event.id} moderation={found} /> : null
}

function DateStatus({ date: { event, startsAt }, now }: { date: SeriesDate; now: Date }): ReactNode {
  if (!event) return <Badge tone="no">{t('Skipped')}</Badge>

  const times = { startsAt: startsAt.toISOString(), overAt: event.overAt.toISOString(), hasTime: true }
  const state = { ...times, status: event.status, hasNotes: false }
  const badge = <StatusBadge event={state} now={now} />

  const isUsual = event.status === 'published' && !isMeetingTime(state, now)
  return isUsual ? <OnPhone words={null}>{badge}</OnPhone> : badge
}

function GoingCount({ date: { event } }: { date: SeriesDate }): ReactNode {
  if (!event) return null

  const words = t('{count, plural, one {# going} other {# going}}', { count: event.going })
  return <OnPhone words={event.going > 0 ? words : null}>{event.going}</OnPhone>
}

/** Cancel event or Skip in a menu, or Restore for a skipped date. */
function DateAction({
  seriesId,
  date: { date, event, startsAt, timeZone },
  skip,
  restore,
}: {
  seriesId: string
  date: SeriesDate
  skip: FormAction
  restore: FormAction
}): ReactNode {
  if (event?.status === 'cancelled') return null

  // `date` only identifies the event, which may have moved to another day.
  const day = formatDay(startsAt, timeZone)
  const shortDay = formatDayBeside(localDateOf(startsAt, timeZone), new Date().toISOString())
  if (event?.begun)
    return event.status === 'published' ? (
      <MoreMenu subject={day}>
        <ButtonLink href={paths.organizeCancel(event.id)} variant="secondary">
          {t('Cancel the event on {day}', { day: shortDay })}
        </ButtonLink>
      </MoreMenu>
    ) : null

  return (
    <SingleButtonForm action={event ? skip : restore} fields={{ id: seriesId, date }}>
      {event ? (
        <MoreMenu subject={day}>
          <SubmitButton variant="secondary">{t('Skip {day}', { day: shortDay })}</SubmitButton>
        </MoreMenu>
      ) : (
        <SubmitButton variant="secondary" size="small">
          {t('Restore')}
          <span className="sr-only"> {day}</span>
        </SubmitButton>
      )}
    </SingleButtonForm>
  )
}
