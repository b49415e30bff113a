'use server'

import { type FormState, formValues } from '#components/desk/form-state.ts'
import { tagDifferences, tagValues } from '#components/resources/tag-values.ts'
import { currentActor } from '#lib/auth/current'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { saveTag } from '#lib/resources/tags/commands'
import { getTag } from '#lib/resources/tags/queries'
import { tagBody } from '#lib/resources/tags/schema'

/** Saves a tag's definition and place, and shows its page. */
export async function writeTag(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const said = parse(tagBody, values)
  if (!said.ok) return { failure: said.failure, values }
  const { tag = '' } = values
  const saved = await runAction((actor) => saveTag(actor, tag, said.value))
  if (saved.ok) showDone(paths.tag(tag), 'saved')
  const theirs = saved.failure.code === 'edited-meanwhile' ? await getTag(await currentActor(), tag) : null
  if (!theirs) return { failure: saved.failure, values }
  // The next save may replace the other organizer's changes, since this one has seen them.
  return {
    failure: { ...saved.failure, fields: tagDifferences(values, tagValues(theirs)) },
    values: { ...values, revision: String(theirs.revision) },
  }
}
