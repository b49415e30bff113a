'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import type { z } from 'zod'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import type { Actor } from '#lib/auth/actor'
import { changeOffer, planOffer } from '#lib/events/roles/planned-offers'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import {
  answerOffer,
  deleteOfferNote,
  matchOffers,
  noteOffer,
  publishTopic,
} from '#lib/people/offers/commands-organizers'
import {
  offerAnswer,
  offerChange,
  offerNote,
  offerNoteId,
  offerPair,
  offerPlan,
  offerTopic,
} from '#lib/people/offers/schema'
import type { Result } from '#lib/result'
import { id } from '#lib/text'

/** Runs a command with the values of a form, and shows the offer again. */
async function run<S extends z.ZodType<{ id: string }>>(
  form: FormData,
  schema: S,
  command: (actor: Actor, given: z.output<S>) => Promise<Result<null>>,
  done: (given: z.output<S>) => string,
): Promise<FormState> {
  const values = formValues(form)
  const given = parse(schema, values)
  if (!given.ok) return { failure: given.failure, values }
  const result = await runAction((actor) => command(actor, given.value))
  // The timestamp gives each success its own URL, so that the page resets its forms. It must stay in the
  // URL: otherwise the refresh below would reset them too, and lose what was typed.
  if (result.ok) redirect(`${paths.organizeOffer(given.value.id)}?done=${done(given.value)}&round=${Date.now()}`)
  // Shows what another organizer did in the meantime.
  refresh()
  return { failure: result.failure, values }
}

/** Emails the person who made the offer. */
export async function answer(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerAnswer, answerOffer, () => 'answered')
}

/** Moves the offer to another state. */
export async function change(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerChange, changeOffer, ({ state }) => (state === 'open' ? state : `offer-${state}`))
}

/** Plans the offer for an event. */
export async function plan(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerPlan, planOffer, () => 'saved')
}

/** Writes to both sides of a match of this offer. */
export async function match(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerPair.extend({ id }), matchOffers, () => 'offers-matched')
}

/** Publishes what someone wants to learn, or withdraws it. */
export async function publish(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerTopic, publishTopic, ({ intent }) =>
    intent === 'publish' ? 'topic-published' : 'topic-withdrawn',
  )
}

/** Adds a note for organizers. */
export async function note(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerNote, noteOffer, () => 'saved')
}

/** Deletes a note. */
export async function deleteNote(_before: FormState, form: FormData): Promise<FormState> {
  return run(form, offerNoteId, deleteOfferNote, () => 'note-deleted')
}
