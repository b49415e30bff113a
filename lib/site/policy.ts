import { type Actor, isOrganizer } from '#lib/auth/actor'

/** Only organizers change the site’s settings. */
export function mayEditSite(actor: Actor): boolean {
  return isOrganizer(actor)
}
