'use server'

import { redirect } from 'next/navigation'
import { runForm, stayOnPage } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { setReminderEnabled } from '#domains/events/reminders/commands'
import { siteReminderSwitch } from '#domains/events/reminders/schema'
import {
  resendFailedMails,
  resendMail,
  retryMailsAsOrganizer,
  sendTestMail,
  unblockEmailAddress,
} from '#domains/mail/commands'
import { addressChoice, mailChoice } from '#domains/mail/schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { runAction } from '#lib/http/run-server-action'
import { paths } from '#lib/paths'

/** Resends a failed email and shows its status. */
export async function again(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, mailChoice, {
    command: (actor, { mailId }) => resendMail(actor, mailId),
    done: ({ mailId }) => redirect(paths.organizeMailStatus(mailId)),
  })
}

/** Resends all failed emails. */
export async function allAgain(): Promise<FormState> {
  const done = await runAction(resendFailedMails)
  if (!done.ok) return { failure: done.failure, values: {} }
  redirectWithConfirmation(paths.organizeMail(), 'mails-resent')
}

/** Retries all waiting emails now. */
export async function tryNow(): Promise<FormState> {
  const done = await runAction(retryMailsAsOrganizer)
  if (!done.ok) return { failure: done.failure, values: {} }
  redirectWithConfirmation(paths.organizeMail(), 'mails-tried')
}

/** Sends a test email to the organizer and shows its status. */
export async function tryOut(): Promise<FormState> {
  const sent = await runAction(sendTestMail)
  if (!sent.ok) return { failure: sent.failure, values: {} }
  redirect(paths.organizeMailStatus(sent.value.mailId))
}

/** Allows emails again to an address that had bounced. */
export async function allow(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, addressChoice, {
    command: (actor, { email }) => unblockEmailAddress(actor, email),
    done: () => redirectWithConfirmation(paths.organizeMail(), 'address-allowed'),
  })
}

/** Switches a reminder on or off for all events. */
export async function switchReminder(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, siteReminderSwitch, {
    command: setReminderEnabled,
    done: stayOnPage,
  })
}
