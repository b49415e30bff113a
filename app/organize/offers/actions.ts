'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { changeOffer } from '#lib/events/roles/planned-offers'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { matchOffers } from '#lib/people/offers/commands-organizers'
import { offerChange, offerPair, offerWish } from '#lib/people/offers/schema'

/** Moves an offer to another state, and shows the same part of the list again. `shown` is its state before. */
export async function move(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const given = parse(offerChange, values)
  if (!given.ok) return { failure: given.failure, values }
  const moved = await runAction((actor) => changeOffer(actor, given.value))
  if (!moved.ok) return { failure: moved.failure, values }
  const wish = offerWish.parse({ ...values, state: values.shown })
  redirect(paths.organizeOffers({ ...wish, done: `offer-${given.value.state}` }))
}

/** Writes to both sides of a match. */
export async function match(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const given = parse(offerPair, values)
  if (!given.ok) return { failure: given.failure, values }
  const done = await runAction((actor) => matchOffers(actor, given.value))
  if (!done.ok) return { failure: done.failure, values }
  redirect(paths.organizeOffers({ ...offerWish.parse(values), done: 'offers-matched' }))
}
