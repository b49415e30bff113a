import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { type NextBoard, toTopicTitle } from '#domains/resources/mentions/view'
import { paths } from '#lib/paths'
import { formatUpcomingDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

type Props = { title: string; next: NextBoard | null; variant?: 'primary' | 'secondary'; children: ReactNode }

/** Links to the next event's board, with the topic prefilled. If there is no next event, links to the mailing list. */
export function ProposeTopicLink({ title, next, variant = 'primary', children }: Props): ReactNode {
  if (!next)
    return (
      <p className="text-muted">
        {t('You can propose this once there’s an upcoming event.')}{' '}
        <TextLink href={paths.subscribe()}>{t('Get an email')}</TextLink>
      </p>
    )
  return (
    <p className="flex flex-wrap items-center gap-x-4 gap-y-2">
      <ButtonLink href={paths.proposeIdea(next.slug, toTopicTitle(title))} variant={variant}>
        {children}
      </ButtonLink>
      <span className="fact text-muted">
        {t('for {date}', { date: formatUpcomingDay(next.startsAt, next.timeZone) })}
      </span>
    </p>
  )
}
