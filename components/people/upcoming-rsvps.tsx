import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { guestStateLabels } from '#domains/events/guests/view'
import type { RsvpState } from '#domains/events/rules-guest-state'
import type { UpcomingRsvp } from '#domains/events/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { formatDayWithYearIfFar, formatTime } from '#lib/time/date-format'
import { shortZoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'

const ownStateLabels = perLanguage(() => ({
  ...guestStateLabels(),
  going: t('You’re going'),
  'to-approve': t('Waiting for approval'),
}))
const toneOf = (state: RsvpState) => (state === 'going' ? 'yes' : 'quiet')

type Props = { rsvps: readonly UpcomingRsvp[]; own: boolean; approveForm?: (rsvp: UpcomingRsvp) => ReactNode }

/** A person’s RSVPs to upcoming events. `own` is true in their own settings, and false on the organizers' page. */
export function UpcomingRsvps({ rsvps, own, approveForm }: Props): ReactNode {
  if (rsvps.length === 0) return <NoRsvps own={own} />
  return (
    <ul className="border-line border-t">
      {rsvps.map((rsvp) => (
        <li
          key={rsvp.slug}
          className="flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1 border-line border-b py-4"
        >
          <span className="me-auto min-w-0">
            <TextLink href={paths.event(rsvp.slug)} className="wrap-anywhere">
              <bdi>{rsvp.title}</bdi>
            </TextLink>
            <span className="fact block text-muted">
              {formatDayWithYearIfFar(rsvp.startsAt, rsvp.timeZone, new Date())},{' '}
              <TimeText write={(hourCycle) => formatTime(rsvp.startsAt, rsvp.timeZone, hourCycle)} />{' '}
              {shortZoneName(rsvp.timeZone)}
            </span>
          </span>
          {rsvp.off ? (
            <Badge tone="no">{t('Event canceled')}</Badge>
          ) : (
            <Badge tone={toneOf(rsvp.state)}>{(own ? ownStateLabels() : guestStateLabels())[rsvp.state]}</Badge>
          )}
          {rsvp.state === 'to-approve' && !rsvp.off ? approveForm?.(rsvp) : null}
        </li>
      ))}
    </ul>
  )
}

function NoRsvps({ own }: { own: boolean }): ReactNode {
  return (
    <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-3">
      <p className="text-muted">{t('No upcoming RSVPs.')}</p>
      {own ? (
        <ButtonLink href={paths.events()} variant="secondary">
          {t('See upcoming events')}
        </ButtonLink>
      ) : null}
    </div>
  )
}
