'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { libraryDifferences, resourceValues } from '#components/resources/library-values.ts'
import { currentActor } from '#lib/auth/current'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { addResource, editResource, mergeResource, removeResource } from '#lib/resources/commands-resources'
import { getResourceForDesk } from '#lib/resources/queries'
import { getResourceAt } from '#lib/resources/queries-library'
import { resourceBody } from '#lib/resources/schema'
import { revisionNumber } from '#lib/text'

/** Adds or changes a resource. */
export async function writeResource(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const said = parse(resourceBody, values)
  if (!said.ok) return { failure: said.failure, values }
  const { id = '' } = values
  const revision = revisionNumber.catch(0).parse(values.revision)
  const saved = await runAction<unknown>((actor) =>
    id === 'new' ? addResource(actor, said.value) : editResource(actor, id, said.value, revision),
  )
  if (saved.ok) redirect(`${paths.organizeLibrary()}?done=saved`)
  if (saved.failure.code === 'already-in-library') {
    const existing = await getResourceAt(await currentActor(), said.value.url ?? '')
    return { failure: saved.failure, values: { ...values, existing: existing?.slug ?? '' } }
  }
  const theirs = saved.failure.code === 'edited-meanwhile' ? await getResourceForDesk(await currentActor(), id) : null
  if (!theirs?.ok) return { failure: saved.failure, values }
  // The next save may replace the other organizer's changes, since this one has seen them.
  return {
    failure: { ...saved.failure, fields: libraryDifferences(values, resourceValues(theirs.value)) },
    values: { ...values, revision: String(theirs.value.revision) },
  }
}

/** Merges a resource into another one, and shows that one. */
export async function mergeInto(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const { id = '', into = '' } = values
  const merged = await runAction((actor) => mergeResource(actor, id, into))
  if (!merged.ok) return { failure: merged.failure, values }
  redirect(`${paths.organizeResource(into)}?done=resource-merged`)
}

/** Removes a resource. */
export async function takeAway(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const removed = await runAction((actor) => removeResource(actor, values.id ?? ''))
  if (!removed.ok) return { failure: removed.failure, values }
  redirect(`${paths.organizeLibrary()}?done=resource-removed`)
}
