import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { paths } from '#lib/paths'
import { formatTime, formatUpcomingDay } from '#lib/time/date-format'
import { shortZoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'

type Moderated = { id: string; slug: string; title: string; startsAt: Date; timeZone: string }

export function ModeratedEvents({ events }: { events: readonly Moderated[] }): ReactNode {
  return (
    <ul className="border-line border-t">
      {events.map(({ id, slug, title, startsAt, timeZone }) => (
        <li
          key={id}
          className="flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1 border-line border-b py-4"
        >
          <span className="min-w-0">
            <TextLink href={paths.event(slug)} className="wrap-anywhere">
              <bdi>{title}</bdi>
            </TextLink>
            <span className="fact block text-muted">
              {formatUpcomingDay(startsAt, timeZone)},{' '}
              <TimeText write={(hourCycle) => formatTime(startsAt, timeZone, hourCycle)} /> {shortZoneName(timeZone)}
            </span>
          </span>
          <span className="flex gap-x-4">
            <TextLink href={paths.board(slug)}>{t('Board')}</TextLink>
            <TextLink href={paths.organizeGuests(id)}>{t('Guests')}</TextLink>
          </span>
        </li>
      ))}
    </ul>
  )
}
