import type { DeclineInput } from '#domains/events/invitations/schema'
import { hasDeclined, saveDeclinedAt } from '#domains/events/invitations/store-cant-make-it'
import { recordInvitation } from '#domains/events/invitations/store-invitees'
import { notifyOrganizersIfModerator } from '#domains/events/roles/commands-release-and-restore'
import { checkEventAcceptsRsvps, invalidLinkError, noSuchEvent } from '#domains/events/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { personBlockedError } from '#domains/people/person/rules'
import { lockExistingPerson } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import { transaction } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { forwardedMemberOf, resolveInvitation } from './invitation.ts'

/** Saves “Can’t make it” for an invitation's recipient, or takes it back. Changes no RSVP. Idempotent. */
export async function setInvitationDeclined(
  actor: Actor,
  token: string,
  { action, startsAt }: DeclineInput,
): Promise<Result<null>> {
  const invited = await resolveInvitation(token)
  if (!invited) return invalidLinkError()
  if (forwardedMemberOf(actor, invited))
    return fail('forbidden', 'not-yours', t('This invitation went to another address.'))

  const { eventId, recipientId, email } = invited
  return transaction(async (tx) => {
    const person = await lockExistingPerson(tx, email)
    if (person?.removedAt) return personBlockedError()
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()

    const open = checkEventAcceptsRsvps(seats.event, seats.now)
    if (!open.ok) return open
    if (person && (await findRsvp(tx, eventId, person.id)))
      return fail('conflict', 'has-rsvp', t('You already have an RSVP. To change it, use the link in its email.'))
    if (startsAt && Date.parse(startsAt) !== seats.event.startsAt.getTime())
      return fail('conflict', 'event-moved', t('This event has moved. Check the new time, then answer again.'))

    // A link from the page of a new subscription, or from an earlier release's thank-you, has no record yet.
    await recordInvitation(tx, eventId, { id: recipientId, email })
    const isNewNo = action === 'decline' && !(await hasDeclined(tx, eventId, email))
    await saveDeclinedAt(tx, eventId, email, action === 'decline' ? seats.now : null)
    if (isNewNo) await notifyOrganizersIfModerator(tx, eventId, email)
    return ok(null)
  })
}
