import { guestTopics } from '#domains/board/guest-topics'
import * as link from '#domains/events/rsvp/commands-link-actions'
import type { RsvpAction } from '#domains/events/schema'
import type { Actor } from '#lib/auth/actor'

/** Acts by an RSVP link, with the board connected as in its route. */
export const actByRsvpLink = (actor: Actor, token: string, act: RsvpAction, userAgent: string) =>
  link.runRsvpLinkAction(actor, token, act, { userAgent, topics: guestTopics })
