import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { EventWithOpenRoles } from '#domains/events/roles/view'
import { paths } from '#lib/paths'
import { formatUpcomingDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

export function EventsWithOpenRoles({ events }: { events: readonly EventWithOpenRoles[] }): ReactNode {
  if (events.length === 0) return null
  return (
    <Section title={t('Help out at an event')}>
      <ul className="border-line border-t">
        {events.map(({ id, slug, title, startsAt, timeZone, needed }) => (
          <li
            key={id}
            className="flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1 border-line border-b py-4"
          >
            <span className="min-w-0">
              <TextLink href={`${paths.event(slug)}#roles`} className="wrap-anywhere">
                <bdi>{title}</bdi>
              </TextLink>
              <span className="fact block text-muted">{formatUpcomingDay(startsAt, timeZone)}</span>
            </span>
            <span>{t('We need {roles}.', { roles: needed })}</span>
          </li>
        ))}
      </ul>
    </Section>
  )
}
