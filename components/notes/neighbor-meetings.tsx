import { ArrowLeft, ArrowRight } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { NeighborMeeting, NeighborMeetings } from '#domains/notes/queries-neighbors'
import { paths } from '#lib/paths'
import { formatDayBeside } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

/** Links to the notes of the meetings before and after the one on `day`. */
export function NeighborMeetingLinks({ previous, next, day }: NeighborMeetings & { day: string }): ReactNode {
  if (!previous && !next) return null

  return (
    <nav aria-label={t('More notes')} className="notes-neighbors">
      {previous ? <NeighborLink meeting={previous} side="previous" besideDay={day} /> : null}
      {next ? <NeighborLink meeting={next} side="next" besideDay={day} /> : null}
    </nav>
  )
}

type LinkProps = { meeting: NeighborMeeting; side: keyof NeighborMeetings; besideDay: string }

function NeighborLink({ meeting: { slug, title, day }, side, besideDay }: LinkProps): ReactNode {
  const isPrevious = side === 'previous'

  return (
    <TextLink href={paths.notes(slug)} className={`notes-${side}`}>
      <span className="fact">
        <Icon of={isPrevious ? ArrowLeft : ArrowRight} size={14} />
        <span className="sr-only">{isPrevious ? t('Earlier notes:') : t('Later notes:')}</span>{' '}
        {formatDayBeside(day, besideDay)}
      </span>{' '}
      <bdi className="heading">{title}</bdi>
    </TextLink>
  )
}
