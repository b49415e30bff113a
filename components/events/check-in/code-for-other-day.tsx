import type { ReactNode } from 'react'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { OtherDayScan } from '#domains/events/check-in/view'
import { paths } from '#lib/paths'
import { formatDate } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

/** Takes the place of the check-in page, so that no one is checked in for the wrong date. */
export function CodeForOtherDay({
  event,
  today,
  personId,
}: OtherDayScan & { personId: string | undefined }): ReactNode {
  return (
    <Page width="narrow">
      <PageHeader title={t('Check-in')} />
      <Notice
        tone="warning"
        title={t('This code is for another day: {date}', { date: formatDate(event.startsAt, event.timeZone) })}
      >
        <bdi className="wrap-anywhere">{event.title}</bdi>
      </Notice>
      {today.length > 0 ? (
        <Section title={t('Today’s check-in')}>
          <ul className="grid gap-4">
            {today.map(({ id, title, startsAt, timeZone }) => (
              <li key={id} className="wrap-anywhere">
                <TextLink href={paths.organizeDoor(id, personId)}>
                  <bdi>{title}</bdi>
                </TextLink>
                <span className="block text-fine text-muted">
                  <Timestamp at={startsAt} zone={timeZone} />
                </span>
              </li>
            ))}
          </ul>
        </Section>
      ) : null}
    </Page>
  )
}
