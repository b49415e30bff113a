'use server'

import { type FormState, formValues } from '#components/desk/form-state.ts'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { removeSubscriber } from '#lib/people/subscriptions/commands'
import { subscriberChoice } from '#lib/people/subscriptions/schema'

/** Deletes a subscriber, with their proof of consent. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const choice = parse(subscriberChoice, values)
  if (!choice.ok) return { failure: choice.failure, values }
  const done = await runAction((actor) => removeSubscriber(actor, choice.value.id))
  if (!done.ok) return { failure: done.failure, values }
  showDone(paths.organizeSubscribers(), 'subscriber-removed')
}
