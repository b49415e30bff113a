'use server'

import { refresh } from 'next/cache'
import { RedirectType, redirect } from 'next/navigation'
import { runForm } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import {
  cancelScheduledMessage,
  deleteMessageDraft,
  saveOrSendMessageByButton,
  stopWaitingMessage,
  takeMessageOffRsvpPage,
} from '#domains/events/messages/commands'
import { getMessage } from '#domains/events/messages/queries'
import { eventMessageRef, messageBody, messageRef } from '#domains/events/messages/schema'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'

/** A message has one entry in the browser's history, and no cached copy, so that Back shows no earlier state of it. */
function redirectToMessage(eventId: string | null, id: string, what: string): never {
  refresh()
  // The timestamp gives each success its own URL, so that the page resets the form.
  redirect(`${paths.organizeMessage(eventId, id)}?done=${what}&at=${Date.now()}`, RedirectType.replace)
}

/** Depending on the button, saves a message, sends it to its recipients, or sends the organizer a test. */
export async function write(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, messageBody, {
    command: saveOrSendMessageByButton,
    done: ({ eventId, id, intent, date }, { isButtonOutdated }, values) => {
      if (intent === 'try') return { failure: null, values }
      if (intent === 'save') return redirectToMessage(eventId, id, 'saved')
      if (isButtonOutdated) return redirectToMessage(eventId, id, 'message-changed')

      return redirectToMessage(eventId, id, date ? 'message-scheduled' : 'message-sent')
    },
    stale: async (actor, { eventId, id }, values) => {
      const theirs = await getMessage(actor, { eventId, id, page: 1 }, readTopicTeaser)
      const saved = theirs.ok ? theirs.value.saved : null
      return { values: { revision: String(saved?.revision ?? values.revision), theirs: saved?.markdown ?? '' } }
    },
  })
}

/** Makes a scheduled message a draft again. */
export async function stop(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, messageRef, {
    command: (actor, { id, eventId }) => cancelScheduledMessage(actor, id, eventId),
    done: ({ id, eventId }) => redirectToMessage(eventId, id, 'message-stopped'),
  })
}

export async function deleteDraft(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, messageRef, {
    command: (actor, { id, eventId }) => deleteMessageDraft(actor, id, eventId),
    done: ({ eventId }) => redirectWithConfirmation(paths.organizeMessages(eventId), 'deleted'),
  })
}

/** Drops the emails of a sent message that still wait. */
export async function stopWaiting(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, messageRef, {
    command: (actor, { id, eventId }) => stopWaitingMessage(actor, id, eventId),
    done: ({ id, eventId }) => redirectToMessage(eventId, id, 'waiting-stopped'),
  })
}

/** Takes a sent message off the guests' RSVP pages. */
export async function takeOff(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventMessageRef, {
    command: (actor, { id, eventId }) => takeMessageOffRsvpPage(actor, id, eventId),
    done: ({ id, eventId }) => redirectToMessage(eventId, id, 'message-taken-off'),
  })
}
