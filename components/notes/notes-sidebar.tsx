import type { ReactNode } from 'react'
import { privacySummaryRowsOf } from '#components/site/event-privacy-text.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { DateTile } from '#components/ui/date-and-icon-tiles.tsx'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { TopicTimeRing } from '#components/ui/topic-time-ring.tsx'
import type { Privacy } from '#lib/board/model/state'
import { formatUpcomingDay } from '#lib/date-format'
import { formatPastPlace } from '#lib/events/view'
import type { NotesEvent, NotesExtras } from '#lib/notes/view'
import { paths } from '#lib/paths'
import type { NextBoard } from '#lib/resources/mentions/view'
import { t } from '#lib/translation/t'

function NextEventCard({ next: { slug, startsAt, timeZone } }: { next: NextBoard }): ReactNode {
  return (
    <Card as="section" tone="act" aria-labelledby="next-time" className="grid gap-4 print:hidden">
      <div className="flex items-center gap-3">
        <DateTile at={startsAt} timeZone={timeZone} />
        <div>
          <h2 id="next-time" className="eyebrow">
            {t('Next time')}
          </h2>
          <p className="font-semibold">{formatUpcomingDay(startsAt, timeZone)}</p>
        </div>
      </div>
      <ButtonLink href={paths.event(slug)}>{t('See the next event')}</ButtonLink>
    </Card>
  )
}

type Props = {
  event: NotesEvent
  extras: NotesExtras
  when: ReactNode
  discussedTopics: readonly { title: string; spentMs: number; continued: number; table: number | null }[] | null
  privacy: Privacy
  next: NextBoard | null
}

export function NotesSidebar({ event, extras, when, discussedTopics: hour, privacy, next }: Props): ReactNode {
  const { recordingUrl, slidesUrl, came } = extras
  const links = [
    ...(recordingUrl ? [{ label: t('Watch the recording'), url: recordingUrl }] : []),
    ...(slidesUrl ? [{ label: t('See the slides'), url: slidesUrl }] : []),
    ...event.links.filter(({ url }) => url !== recordingUrl && url !== slidesUrl),
  ].map(({ label, url }) => (
    <li key={label + url}>
      <a href={url} rel="noopener nofollow" className="wrap-anywhere">
        {label}
      </a>
    </li>
  ))
  return (
    <aside
      aria-label={t('Event details')}
      className="grid grid-cols-1 items-start gap-5 self-start [grid-area:aside] sm:max-lg:grid-cols-2 print:grid-cols-2"
    >
      <LabeledDetailsList
        className="card text-[0.9375rem]"
        items={[
          { label: t('When'), value: when },
          { label: t('Where'), value: <span dir="auto">{formatPastPlace(event)}</span> },
          ...(came
            ? [
                {
                  label: t('Who'),
                  value: t('{count, plural, one {# person came} other {# people came}}', { count: came }),
                },
              ]
            : []),
          ...privacySummaryRowsOf(privacy),
          {
            label: t('Event'),
            value: <TextLink href={paths.event(event.slug)}>{t('See its page')}</TextLink>,
          },
          ...(links.length > 0 ? [{ label: t('Links'), value: <ul className="grid gap-1">{links}</ul> }] : []),
        ]}
      />
      {hour ? (
        <Card as="section" aria-labelledby="hour" className="text-[0.9375rem] [&_.hour-ring]:w-40">
          <h2 id="hour" className="eyebrow mb-3">
            {t('Where the hour went')}
          </h2>
          <TopicTimeRing
            parts={hour.map(({ title, spentMs, continued, table }) => ({
              label: title,
              ms: spentMs,
              extensions: continued,
              table,
            }))}
            wholeMs={Date.parse(event.endsAt) - Date.parse(event.startsAt)}
          />
        </Card>
      ) : null}
      {next ? <NextEventCard next={next} /> : null}
    </aside>
  )
}
