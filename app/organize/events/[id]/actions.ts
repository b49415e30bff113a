'use server'

import { redirect } from 'next/navigation'
import { z } from 'zod'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { announceEvent } from '#lib/events/announcements/commands'
import { choiceFields } from '#lib/events/changes/schema'
import { deleteDraft, publishEvent, restoreEvent, withdrawEvent } from '#lib/events/commands'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { id } from '#lib/text'

const Which = z.object({ id })

/** Publishes a draft. */
export async function publish(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Which, values)
  if (!which.ok) return { failure: which.failure, values }
  const published = await runAction((actor) => publishEvent(actor, which.value.id))
  if (!published.ok) return { failure: published.failure, values }
  redirect(`${paths.organizeEvent(which.value.id)}?done=published`)
}

/** Restores a canceled event and invites its guests again. */
export async function restore(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Which.extend(choiceFields), values)
  if (!which.ok) return { failure: which.failure, values }
  const restored = await runAction((actor) => restoreEvent(actor, which.value.id, which.value))
  if (!restored.ok) return { failure: restored.failure, values }
  redirect(`${paths.organizeEvent(which.value.id)}?done=restored`)
}

/** Makes a published event a draft again. */
export async function withdraw(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Which, values)
  if (!which.ok) return { failure: which.failure, values }
  const withdrawn = await runAction((actor) => withdrawEvent(actor, which.value.id))
  if (!withdrawn.ok) return { failure: withdrawn.failure, values }
  redirect(`${paths.organizeEvent(which.value.id)}?done=${withdrawn.value.stopped ? 'withdrawn-stopped' : 'withdrawn'}`)
}

/** Deletes a draft. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Which, values)
  if (!which.ok) return { failure: which.failure, values }
  const deleted = await runAction((actor) => deleteDraft(actor, which.value.id))
  if (!deleted.ok) return { failure: deleted.failure, values }
  showDone(paths.organize(), 'deleted')
}

/** Invites subscribers, without a note. */
export async function invite(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Which, values)
  if (!which.ok) return { failure: which.failure, values }
  const done = await runAction((actor) => announceEvent(actor, which.value.id))
  if (!done.ok) return { failure: done.failure, values }
  showDone(paths.organizeEvent(which.value.id), 'announced')
}
