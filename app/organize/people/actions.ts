'use server'

import { redirect } from 'next/navigation'
import { runForm } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { blockAddress, unblockByAddress } from '#domains/organize/commands-block-person'
import { addOrganizer } from '#domains/people/commands'
import { blockedAddressBody, newOrganizerBody } from '#domains/people/manage/schema'
import { withdrawSubscriptionRequest } from '#domains/people/subscriptions/commands'
import { askedAddressBody } from '#domains/people/subscriptions/schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'

/** Makes someone an organizer by their email address. */
export async function add(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, newOrganizerBody, {
    command: addOrganizer,
    // The timestamp gives each success its own URL, so that the page resets the form.
    done: () => redirect(`${paths.organizePeople()}?done=organizer&at=${Date.now()}`),
  })
}

/** Removes an address that was asked to subscribe, and hasn't confirmed. */
export async function withdraw(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, askedAddressBody, {
    command: (actor, { email }) => withdrawSubscriptionRequest(actor, email),
    done: () => redirectWithConfirmation(paths.organizeSubscribers(), 'subscriber-removed'),
  })
}

/** Blocks an address, and shows the page on which that can be undone. */
export async function block(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, blockedAddressBody, {
    command: (actor, { email }) => blockAddress(actor, email),
    done: (_input, personId) => redirectWithConfirmation(paths.organizePerson(personId), 'removed'),
  })
}

/** Unblocks someone whose data was erased. */
export async function unblock(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, blockedAddressBody, {
    command: (actor, { email }) => unblockByAddress(actor, email),
    done: () => redirectWithConfirmation(paths.organizePeople(), 'back'),
  })
}
