'use server'

import { runForm } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { approveGuests } from '#domains/events/guests/commands'
import { guestApproval } from '#domains/events/guests/schema'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'

/** Approves one RSVP or several, and leads to the guest list. */
export async function approve(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, guestApproval, {
    command: (actor, { id, personId }) => approveGuests(actor, id, personId),
    done: ({ id }, guests) => {
      const states = guests.map(({ state }) => state).filter(isActiveRsvp)
      const done = states.every((state) => state === 'going') ? 'approved' : 'approved-full'
      redirectWithConfirmation(paths.organizeGuests(id), states.length > 0 ? done : 'guest-gone')
    },
  })
}
