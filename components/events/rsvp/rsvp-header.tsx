import type { ReactNode } from 'react'
import { When } from '#components/events/when.tsx'
import type { EventView } from '#lib/events/view'

/** The event in a few lines, so that a phone's first screen has room for what the guest came to do. */
export function RsvpHeader({
  kicker,
  event,
  past,
  readerZone,
  place,
}: {
  kicker: string
  event: EventView
  past: boolean
  readerZone: string | null
  place: string | null
}): ReactNode {
  return (
    <header className="mb-5 grid gap-1 max-sm:-mt-5">
      <p className="fact text-muted">{kicker}</p>
      <h1 dir="auto" className="text-title wrap-anywhere">
        {event.title}
      </h1>
      <p>
        <When event={event} past={past} readerZone={readerZone} />
      </p>
      {place ? (
        <p dir="auto" className="wrap-anywhere">
          {place}
        </p>
      ) : null}
    </header>
  )
}
