'use server'

import { type FormState, formValues } from '#components/desk/form-state.ts'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { declineAddress } from '#lib/resources/commands-resources'
import { addressBody } from '#lib/resources/schema'
import { approveSuggestion } from '#lib/resources/suggestions/commands'

/** Adds a member's suggestion to the library. */
export async function approve(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const approved = await runAction((actor) => approveSuggestion(actor, values.id ?? ''))
  if (!approved.ok) return { failure: approved.failure, values }
  showDone(paths.organizeSuggestions(), 'suggestion-approved')
}

/** Dismisses a suggestion, or a link from notes or a board. */
export async function setAside(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const said = parse(addressBody, values)
  if (!said.ok) return { failure: said.failure, values }
  const declined = await runAction((actor) => declineAddress(actor, said.value.url))
  if (!declined.ok) return { failure: declined.failure, values }
  showDone(paths.organizeSuggestions(), 'set-aside')
}
