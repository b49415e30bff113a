import type { ReactNode } from 'react'
import { SharePrompt } from '#components/ui/share-prompt.tsx'
import type { EventPageView } from '#domains/events/view'
import { paths } from '#lib/paths'

/** Offers a guest with a seat to share the event, while others can still RSVP. `state` is that of their RSVP. */
export function ShareEventPrompt({ event, state }: { event: EventPageView; state: string }): ReactNode {
  if (state !== 'going' || event.rsvpsClosed) return null

  return <SharePrompt path={paths.event(event.slug)} title={event.title} />
}
