'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { suggestionBody } from '#lib/resources/schema'
import { suggestResource } from '#lib/resources/suggestions/commands'

/** Suggests a resource. If it is in the library, the page for its URL links to it. */
export async function suggest(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const said = parse(suggestionBody, values)
  if (!said.ok) return { failure: said.failure, values }
  const suggested = await runAction((actor) => suggestResource(actor, said.value))
  if (suggested.ok) showDone(paths.suggest(), 'suggested')
  if (suggested.failure.code === 'already-in-library') redirect(paths.suggest(said.value.url))
  return { failure: suggested.failure, values }
}
