'use server'

import { runForm } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { addGuest, declineGuest, removeGuest, seatGuest } from '#domains/events/guests/commands'
import { guestAddition, guestRemoval, guestSeating } from '#domains/events/guests/schema'
import type { RsvpState } from '#domains/events/rules-guest-state'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'

/** Adds a guest by hand. */
export async function add(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, guestAddition, {
    command: (actor, guest) => addGuest(actor, guest.id, guest, { checksName: true }),
    done: ({ id }, { status, isRepeat }) => {
      const done = status === 'going' ? 'guest-seated' : 'guest-queued'
      redirectWithConfirmation(paths.organizeGuests(id), isRepeat ? `${done}-already` : done)
    },
  })
}

/** Gives someone on the waitlist a seat. */
export async function seat(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, guestSeating, {
    command: (actor, { id, personId, overLimit }) => seatGuest(actor, id, personId, { overLimit: overLimit === 'yes' }),
    done: ({ id }, { state }) =>
      redirectWithConfirmation(paths.organizeGuests(id), state === 'going' ? 'seated' : 'guest-gone'),
  })
}

/** Removes a guest, and emails them the reason. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  return runGuestCommand(form, removeGuest, { removed: 'guest-removed', declined: 'declined' })
}

/** Declines an RSVP that waits for approval, and emails the guest the reason. */
export async function decline(_before: FormState, form: FormData): Promise<FormState> {
  return runGuestCommand(form, declineGuest, { declined: 'declined' })
}

/** Runs a command on one guest. `done` maps the resulting RSVP state to the key of the confirmation to show. */
async function runGuestCommand(
  form: FormData,
  command: typeof removeGuest,
  done: Partial<Record<RsvpState, string>>,
): Promise<FormState> {
  return runForm(form, guestRemoval, {
    command: (actor, { id, personId, reason }) => command(actor, id, personId, reason),
    done: ({ id }, { state }) => redirectWithConfirmation(paths.organizeGuests(id), done[state] ?? 'guest-gone'),
  })
}
