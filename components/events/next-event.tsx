import type { ReactNode } from 'react'
import { Avatars } from '#components/ui/avatar.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { Card } from '#components/ui/card.tsx'
import { EmptyCupDrawing } from '#components/ui/empty-state.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { TopicsAndGuests } from '#lib/board/queries-topics-and-guests'
import { isMeetingTime } from '#lib/events/rules-meeting-time'
import { freeSeatCount, seatsLeftLabel } from '#lib/events/seats-and-waitlist/view'
import type { EventView } from '#lib/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { EventCover } from './event-cover.tsx'
import { DateTimeRow } from './event-date-time.tsx'
import { LocationRow } from './location-and-directions.tsx'

/** The card at the top of the home and Events pages. `children` are its buttons. */
export function NextEvent({
  event,
  gathering: { board, names, showsAvatars },
  readerZone,
  children,
}: {
  event: EventView
  gathering: TopicsAndGuests
  readerZone: string | null
  children: ReactNode
}): ReactNode {
  const going = event.going > 0 ? t('{count, plural, one {# going} other {# going}}', { count: event.going }) : ''
  const numbers = [going, freeSeatCount(event) === null ? '' : seatsLeftLabel(event)].filter(Boolean)
  const live = isMeetingTime(event, new Date()) || board?.live
  return (
    <div className="@container">
      <Card as="article" className="next-event">
        <EventCover event={event} shape="card" />
        {live ? <Badge tone="now">{t('Live now')}</Badge> : null}
        <div>
          <h2 dir={directionOf(event.title)} className="wrap-anywhere">
            <TextLink href={paths.event(event.slug)}>{event.title}</TextLink>
          </h2>
          <DateTimeRow event={event} readerZone={readerZone} />
          <LocationRow event={event} map={false} />
          <div className="next-event-foot">
            <p className="people-row">
              {showsAvatars ? <Avatars names={names} total={event.going} most={3} /> : null}
              {numbers.join(' · ')}
            </p>
            {children}
          </div>
        </div>
      </Card>
    </div>
  )
}

/** Replaces the next event's card while none is scheduled. `children` let visitors subscribe to invitations. */
export function NoNextEvent({ children }: { children: ReactNode }): ReactNode {
  return (
    <Card as="section" size="roomy" className="grid justify-items-center gap-4">
      <EmptyCupDrawing className="w-28" />
      <h2 className="text-title">{t('Be the first to know')}</h2>
      <p className="mb-2 text-center text-balance text-muted">
        {t('No event on the calendar yet. We’ll post the next date here.')}
      </p>
      {children}
    </Card>
  )
}
