import type { ReactNode } from 'react'
import { DateTimeRow } from '#components/events/event-date-time.tsx'
import { LocationRow } from '#components/events/location-and-directions.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import type { EventPageView } from '#domains/events/view'
import { t } from '#lib/translation/t'
import { rsvpButtonLabel } from './extra-rsvp-fields.tsx'

type Props = { event: EventPageView; seatPath: string; readerZone: string | null }

/** Offers a new subscriber a seat at the next event. */
export function NextEventOffer({ event, seatPath, readerZone }: Props): ReactNode {
  return (
    <section className="grid gap-4">
      <div>
        <p className="eyebrow mb-1">{t('Next event')}</p>
        <h2 className="text-title wrap-anywhere">
          <bdi>{event.title}</bdi>
        </h2>
      </div>
      <DateTimeRow event={event} past={false} readerZone={readerZone} />
      <LocationRow event={event} map={false} />
      <ButtonLink href={seatPath} plain wide>
        {rsvpButtonLabel(event)}
      </ButtonLink>
    </section>
  )
}
