import { rsvpToken } from '#domains/events/calendar/queries'
import type { RememberedSeat } from '#domains/events/invitations/view'
import {
  type CallAlternative,
  type JoinOption,
  joinBarrierMessages,
  meetingUrlOrRefusalOf,
} from '#domains/events/meeting-links/api'
import { joinerOf, personalMeetingTokenOf } from '#domains/events/meeting-links/meeting-links'
import { joinDetailsOf, meetingUrlOf } from '#domains/events/rules'
import { isMeetingTime } from '#domains/events/rules-meeting-time'
import { seatPoolOf } from '#domains/events/seats-and-waitlist/rules'
import { readMayJoinOnline } from '#domains/events/seats-and-waitlist/store'
import type { EventPageView } from '#domains/events/view'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event, Person, Rsvp } from '#lib/db/generated/client'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/**
 * A guest who isn't signed in, but was recognized by a link or its cookie. An invitation doesn't open the call, because
 * people forward invitations.
 */
export type KnownGuest =
  | { email: string; by: 'rsvp-link'; givesSeat: boolean }
  | { email: string; by: 'seat-cookie' | 'invitation' | 'invitation-cookie' }

/** How this viewer gets into the meeting. Null unless it is about to start, or running. */
export async function getJoinOption(
  actor: Actor,
  event: EventPageView,
  guest: KnownGuest | null = null,
): Promise<JoinOption | null> {
  if (!isMeetingTime(event, new Date())) return null

  const row = await db().event.findUniqueOrThrow({ where: { id: event.id } })
  const url = meetingUrlOf(row)
  if (!url && !joinDetailsOf(row)) return { kind: 'board' }

  const member = actor.kind === 'member' && guest?.by !== 'rsvp-link' ? actor : null
  if (member && (isOrganizer(actor) || event.moderates)) return url ? { kind: 'call', url } : { kind: 'board' }

  const email = (member ?? guest)?.email
  if (!email) return { kind: 'get-link' }

  const rsvp = await findRsvpWithEvent(event.id, email)
  if (rsvp) return joinOptionOfRsvp(actor, rsvp, member ? null : guest)
  return event.rsvpsClosed ? { kind: 'board', whyNoCall: t('RSVPs are closed.') } : { kind: 'get-link' }
}

/** What to tell a viewer whose RSVP doesn't open the call, also before the event is live. Empty for everyone else. */
export async function getCallAlternative(
  actor: Actor,
  event: EventPageView,
  remembered: RememberedSeat | null,
): Promise<CallAlternative> {
  const email = actor.kind === 'member' ? event.mine && actor.email : remembered?.email
  const seatOpensCall = !event.pools && (event.mine ?? remembered)?.state === 'going'
  if (!email || event.mode === 'in-person' || seatOpensCall) return {}

  const rsvp = await findRsvpWithEvent(event.id, email)
  return rsvp ? readCallAlternative(rsvp, remembered) : {}
}

type ActiveRsvp = Rsvp & { person: Person; event: Event }

async function findRsvpWithEvent(eventId: string, email: string): Promise<ActiveRsvp | null> {
  const where = { eventId, person: { email }, status: { not: 'cancelled' as const } }
  return db().rsvp.findFirst({ where, include: { person: true, event: true } })
}

/** @param guest - null if the RSVP is the signed-in member's */
async function readCallAlternative(rsvp: ActiveRsvp, guest: KnownGuest | null): Promise<CallAlternative> {
  if (!(await readMayJoinOnline(rsvp))) {
    const whyNoCall = whyNoCallOf(rsvp)
    return whyNoCall ? { whyNoCall } : {}
  }

  // The RSVP's page has the button itself.
  if (guest?.by === 'rsvp-link') return {}

  // That page can also cancel the RSVP, which an invitation or a seat's cookie must not.
  if (guest) return { onlineInstead: { email: guest.by === 'invitation' ? guest.email : null } }

  return { onlineInstead: { rsvpPath: paths.rsvp(rsvpToken(rsvp)) } }
}

function whyNoCallOf({ event, mode, status, awaitsApproval }: ActiveRsvp): string | null {
  if (seatPoolOf(event, mode) === 'in-person')
    return awaitsApproval ? joinBarrierMessages().unapproved : t('There aren’t enough free seats to join online.')

  return status === 'going' ? null : t('You’ll get the link to the call once you have a seat.')
}

/** @param guest - null if the RSVP is the signed-in member's */
async function joinOptionOfRsvp(actor: Actor, rsvp: ActiveRsvp, guest: KnownGuest | null): Promise<JoinOption> {
  const access = meetingUrlOrRefusalOf(rsvp, rsvp.event, new Date())
  if ('barrier' in access) return { kind: 'board', ...(await readCallAlternative(rsvp, guest)) }

  if (guest?.by === 'invitation') return { kind: 'email-link', email: guest.email }
  if (guest?.by === 'invitation-cookie') return { kind: 'email-link', email: null }

  const link = { ...rsvp, givesSeat: guest?.by !== 'rsvp-link' || guest.givesSeat }
  return {
    kind: 'personal-link',
    token: personalMeetingTokenOf(link),
    ...joinerOf(actor, link),
    ...(guest?.by === 'seat-cookie' && { details: joinDetailsOf(rsvp.event) }),
  }
}
