'use server'

import { type FormState, formValues } from '#components/desk/form-state.ts'
import { addGuest, approveGuests, declineGuest, removeGuest, seatGuest } from '#lib/events/guests/commands'
import { isExpected, type RsvpState } from '#lib/events/guests/rules'
import { guestAddition, guestApproval, guestRemoval } from '#lib/events/guests/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'

/** Adds a guest by hand. */
export async function add(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const guest = parse(guestAddition, values)
  if (!guest.ok) return { failure: guest.failure, values }
  const added = await runAction((actor) => addGuest(actor, guest.value.id, guest.value))
  if (!added.ok) return { failure: added.failure, values }
  const done = added.value.status === 'going' ? 'guest-seated' : 'guest-queued'
  showDone(paths.organizeGuests(guest.value.id), done)
}

/** Approves one RSVP or several. */
export async function approve(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(guestApproval, values)
  if (!which.ok) return { failure: which.failure, values }
  const approved = await runAction((actor) => approveGuests(actor, which.value.id, which.value.personId))
  if (!approved.ok) return { failure: approved.failure, values }
  const states = approved.value.map(({ state }) => state).filter(isExpected)
  const done = states.every((state) => state === 'going') ? 'approved' : 'approved-full'
  showDone(paths.organizeGuests(which.value.id), states.length > 0 ? done : 'guest-gone')
}

/** Gives someone on the waitlist a free seat. */
export async function seat(_before: FormState, form: FormData): Promise<FormState> {
  return change(form, seatGuest, { going: 'seated' })
}

/** Removes a guest, with a reason that they read. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  return change(form, removeGuest, { removed: 'guest-removed', declined: 'declined' })
}

/** Declines an RSVP that waits for approval, with a reason that the guest reads. */
export async function decline(_before: FormState, form: FormData): Promise<FormState> {
  return change(form, declineGuest, { declined: 'declined' })
}

/** @param done - the confirmation for each state that the command leads to */
async function change(
  form: FormData,
  command: typeof removeGuest,
  done: Partial<Record<RsvpState, string>>,
): Promise<FormState> {
  const values = formValues(form)
  const which = parse(guestRemoval, values)
  if (!which.ok) return { failure: which.failure, values }
  const { id: eventId, personId, reason } = which.value
  const changed = await runAction((actor) => command(actor, eventId, personId, reason))
  if (!changed.ok) return { failure: changed.failure, values }
  showDone(paths.organizeGuests(eventId), done[changed.value.state] ?? 'guest-gone')
}
