'use server'

import { redirect } from 'next/navigation'
import { runForm, stayOnPage } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { checkIn } from '#domains/events/check-in/commands'
import { checkInForm } from '#domains/events/check-in/schema'
import { approveGuests } from '#domains/events/guests/commands'
import { guestApproval } from '#domains/events/guests/schema'
import { paths } from '#lib/paths'

/** Checks in the guest whose QR code was scanned, or undoes the check-in. */
export async function tick(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, checkInForm, {
    command: (actor, { id, ...guest }) => checkIn(actor, id, guest),
    done: ({ id, personId }) => redirect(paths.organizeDoor(id, personId)),
  })
}

/** Approves an RSVP without checking the guest in. */
export async function approveAtCheckIn(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, guestApproval, {
    command: (actor, { id, personId }) => approveGuests(actor, id, personId),
    done: stayOnPage,
  })
}
