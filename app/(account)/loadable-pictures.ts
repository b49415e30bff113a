import type { Actor } from '#lib/auth/actor'
import { type EventPageView, withoutUploadedPictures } from '#lib/events/view'
import { getIsOutsider } from '#lib/site/queries'

/** The page behind an emailed link stays open on a site for members only, but uploaded pictures need a session. */
export async function withLoadablePictures(actor: Actor, event: EventPageView): Promise<EventPageView> {
  return (await getIsOutsider(actor)) ? withoutUploadedPictures(event) : event
}
