import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { Avatars } from '#components/ui/avatar.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { GuestFigures } from './guest-figures.ts'
import { NextStepButtons, NextStepNotes, type NextStepProps } from './next-step-controls.tsx'
import { topicCountText } from './overview-topics.tsx'
import { ShortEventTime } from './short-event-time.tsx'

export type NextEventCardProps = { next: NextStepProps; guests: GuestFigures; topicCount: number }

/** The next published event on Organize's Home, with the button for its next step. */
export function NextEventCard({ next, guests, topicCount }: NextEventCardProps): ReactNode {
  const { event } = next
  const figures = [...guests.seats, ...(topicCount > 0 ? [topicCountText(topicCount)] : [])]

  return (
    <Card as="section" className="home-card">
      <EventCover event={event} shape="square" decorative />
      <div>
        <p className="eyebrow">{t('Next event')}</p>
        <h2>
          <TextLink href={paths.organizeEvent(event.id)}>
            <bdi>{event.title}</bdi>
          </TextLink>
        </h2>
        <p className="text-muted max-sm:text-fine">
          <ShortEventTime event={event} now={new Date()} />
        </p>
      </div>
      <div>
        <p className="flex items-center gap-3 max-sm:fact">
          <Avatars names={guests.names} most={4} total={0} size="small" />
          {figures.join(' · ')}
        </p>
        <NextStepButtons {...next} />
        <NextStepNotes {...next} />
      </div>
    </Card>
  )
}
