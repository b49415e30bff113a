import { cache } from 'react'
import { type Actor, visitor } from '#lib/auth/actor'
import { getSite } from './queries.ts'
import { isMembersOnly, type SiteView } from './view.ts'

/** The site’s settings, read once per request. */
export const currentSite: () => Promise<SiteView> = cache(() => getSite(visitor))

/**
 * Whether this is a visitor on a site for members only. The few pages that they can open must leave out whatever the
 * server would refuse them, such as uploaded pictures and most of the API.
 */
export async function getIsOutsider(actor: Actor): Promise<boolean> {
  return actor.kind === 'visitor' && isMembersOnly(await currentSite())
}
