import type { Actor } from '#lib/auth/actor'
import { guestTopics } from '#lib/board/commands-carry-over'
import * as link from '#lib/events/rsvp/commands-link-actions'
import type { RsvpAction } from '#lib/events/schema'

/** Acts by an RSVP link, with the board connected as in its route. */
export const actByRsvpLink = (actor: Actor, token: string, act: RsvpAction, userAgent: string) =>
  link.runRsvpLinkAction(actor, token, act, { userAgent, topics: guestTopics })
