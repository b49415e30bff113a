'use server'

import { redirect } from 'next/navigation'
import { runForm } from '#app/run-form'
import type { FormState } from '#components/desk/form-state.ts'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { suggestionBody } from '#lib/resources/schema'
import { suggestResource } from '#lib/resources/suggestions/commands'

/** Suggests a resource. If it is in the library, the page for its URL links to it. */
export async function suggest(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, suggestionBody, {
    command: suggestResource,
    done: () => showDone(paths.suggest(), 'suggested'),
    refused: (state, { url }) => (state.failure.code === 'already-in-library' ? redirect(paths.suggest(url)) : state),
  })
}
