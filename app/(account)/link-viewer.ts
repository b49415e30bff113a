import type { Actor } from '#lib/auth/actor'
import { type EventPageView, withoutUploadedPictures } from '#lib/events/view'
import { paths } from '#lib/paths'
import { getIsOutsider } from '#lib/site/cached-settings'
import { isMembersOnly, type SiteView } from '#lib/site/view'

// The page behind an emailed link stays open on a site for members only, but most of what it could refer to doesn't.

export async function withLoadablePictures(actor: Actor, event: EventPageView): Promise<EventPageView> {
  return (await getIsOutsider(actor)) ? withoutUploadedPictures(event) : event
}

/** Where people subscribe. A site for members only has no page for that. */
export function signUpPathOf(site: SiteView): string {
  return isMembersOnly(site) ? paths.settings() : paths.subscribe()
}
