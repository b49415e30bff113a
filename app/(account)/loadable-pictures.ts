import { type EventPageView, withoutUploadedPictures } from '#domains/events/view'
import { getIsOutsider } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'

/** The page behind an emailed link stays open on a site for members only, but uploaded pictures need a session. */
export async function withLoadablePictures(actor: Actor, event: EventPageView): Promise<EventPageView> {
  return (await getIsOutsider(actor)) ? withoutUploadedPictures(event) : event
}
