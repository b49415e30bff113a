import { type Actor, isOrganizer } from '#lib/auth/actor'

export function mayEditSite(actor: Actor): boolean {
  return isOrganizer(actor)
}
