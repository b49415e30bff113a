import { makeToken } from '#lib/auth/token'
import { env } from '#lib/env'
import { linkExpiry } from '#lib/events/rules'
import { paths } from '#lib/paths'
import { joinScope } from './rules.ts'

/** The fields that a personal link to the meeting is built from. `event.mode` is how this guest attends. */
export type JoinLinkFields = { id: string; generation: number; event: { id: string; endsAt: Date; mode: string } }

/** The path of a guest's personal link to the meeting; null if they attend in person. */
export function joinPath({ id, generation, event }: JoinLinkFields): string | null {
  if (event.mode === 'in-person') return null
  return paths.join(makeToken(id, linkExpiry(event.endsAt), joinScope({ eventId: event.id, generation })))
}

/** The absolute URL of a guest's personal link, for emails and calendars; null if they attend in person. */
export function joinUrlOf(rsvp: JoinLinkFields): string | null {
  const path = joinPath(rsvp)
  return path && env().siteUrl + path
}
