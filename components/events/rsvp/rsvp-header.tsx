import type { ReactNode } from 'react'
import { CoverTint, EventCover } from '#components/events/event-cover.tsx'
import type { EventView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'

type Props = { kicker: string; event: EventView; eventPath?: string; children?: ReactNode }

/** A compact header, so that the main button fits on a phone's first screen. `children` are the date and place. */
export function RsvpHeader({ kicker, event, eventPath = paths.event(event.slug), children }: Props): ReactNode {
  return (
    <header className="mb-4 grid gap-3 max-sm:-mt-8 sm:-mt-6 sm:mb-6 sm:gap-4">
      <CoverTint event={event} />
      <div className="grid grid-cols-[5rem_minmax(0,1fr)] items-center gap-4 sm:grid-cols-[8rem_minmax(0,1fr)] sm:gap-6">
        <EventCover event={event} shape="square" decorative />
        <div>
          <p className="eyebrow mb-1">{kicker}</p>
          <h1
            dir={directionOf(event.title)}
            className="line-clamp-2 text-lead leading-tight wrap-anywhere sm:line-clamp-3 sm:text-title"
          >
            <a href={eventPath} className="text-link">
              {event.title}
            </a>
          </h1>
        </div>
      </div>
      {children}
    </header>
  )
}
