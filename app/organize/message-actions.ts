'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { currentActor } from '#lib/auth/current'
import { stopMessage, writeMessage } from '#lib/events/messages/commands'
import { getMessage } from '#lib/events/messages/queries'
import { messageBody, messageChoice } from '#lib/events/messages/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'

// The timestamp gives each success its own URL, so that the page resets the form.
const done = (eventId: string | null, id: string, what: string) =>
  redirect(`${paths.organizeMessage(eventId, id)}?done=${what}&at=${Date.now()}`)

/** Saves a message and, depending on the button, sends it to the organizer or to its audience. */
export async function write(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const message = parse(messageBody, values)
  if (!message.ok) return { failure: message.failure, values }
  const { id, eventId, intent, date } = message.value
  const written = await runAction((actor) => writeMessage(actor, message.value))
  if (written.ok)
    return done(
      eventId,
      id,
      { save: 'saved', try: 'message-tried', send: date ? 'message-scheduled' : 'message-sent' }[intent],
    )
  if (written.failure.code !== 'edited-meanwhile') return { failure: written.failure, values }
  const theirs = await getMessage(await currentActor(), { eventId, id, page: 1 })
  const saved = theirs.ok ? theirs.value.saved : null
  const revision = String(saved?.revision ?? values.revision)
  return { failure: written.failure, values: { ...values, revision, theirs: saved?.markdown ?? '' } }
}

/** Makes a scheduled message a draft again. */
export async function stop(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(messageChoice, values)
  if (!which.ok) return { failure: which.failure, values }
  const stopped = await runAction((actor) => stopMessage(actor, which.value.id, which.value.eventId))
  if (!stopped.ok) return { failure: stopped.failure, values }
  return done(which.value.eventId, which.value.id, 'message-stopped')
}
