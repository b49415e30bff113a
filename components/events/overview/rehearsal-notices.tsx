import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { RehearsedEvent } from '#domains/board/queries-rehearsals'
import { paths } from '#lib/paths'
import { formatDayWithYearIfFar } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

type Props = { events: readonly RehearsedEvent[]; namesEvents?: boolean }

/** More notices would push the next event off the screen. Later events have theirs on their overview. */
const maxNotices = 2

export function RehearsalNotices({ events, namesEvents = false }: Props): ReactNode {
  return events.slice(0, maxNotices).map(({ slug, title, startsAt, timeZone }) => (
    <Notice
      key={slug}
      tone="warning"
      title={t('The board has been used. If that was a rehearsal, start over.')}
      silent
      className="mb-5"
    >
      {namesEvents ? (
        <p className="wrap-anywhere">
          <bdi>{title}</bdi> · {formatDayWithYearIfFar(startsAt, timeZone, new Date())}
        </p>
      ) : null}
      <ButtonLink href={paths.startOver(slug)} variant="secondary" size="small" className="mt-1 justify-self-start">
        {t('Start over…')}
      </ButtonLink>
    </Notice>
  ))
}
