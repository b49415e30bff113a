'use server'

import { refresh } from 'next/cache'
import {
  basedOnArrivedSave,
  formValuesAfterUnpublishing,
  handleEditorButton,
  mergeFormAfterEditConflict,
  oldestRevisionOf,
  redirectAfterTextSave,
} from '#app/organize/editor-action-helpers'
import type { TextFormState } from '#components/editor/editor-form-state.ts'
import { entryFormValuesOf, mergeLibraryEdit } from '#components/resources/library-form-values.ts'
import { type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { textRefOfLibraryPage } from '#domains/notes/editing/view-library-page-ref'
import { returnPath } from '#domains/people/person/schema'
import { createEntry, saveEntry } from '#domains/resources/library/commands-library-pages'
import { entryBody, entryIntent } from '#domains/resources/library/schema'
import { getEntryForEditor } from '#domains/resources/queries'
import { currentActor } from '#lib/http/current-request'
import { parse } from '#lib/http/handler/parse-with-schema'
import { runAction } from '#lib/http/run-server-action'
import { isId } from '#lib/ids'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { revisionNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

const done = { draft: 'saved', save: 'saved', publish: 'entry-published', withdraw: 'entry-withdrawn' }

/** Saves a library page and, depending on the button, publishes or unpublishes it. */
export async function writeEntry(_before: TextFormState, form: FormData): Promise<TextFormState> {
  const sent = formValues(form)
  const values = await basedOnArrivedSave(textRefOfLibraryPage(sent.id ?? ''), sent)
  const saveId = values.saveId && isId(values.saveId) ? values.saveId : undefined
  const id = values.id ?? ''
  const list = returnPath.parse(values.list)
  const step = await handleEditorButton(textRefOfLibraryPage(id), values, paths.organizeEntry(id, list))
  if (step) return step

  const intent = entryIntent.parse(values.intent)
  const refused = async (failure: Failure) =>
    intent === 'withdraw' && id !== 'new' ? unpublishAfterFailedSave(values, failure) : { failure, values }
  const input = parse(entryBody, values)
  if (!input.ok) return refused(input.failure)
  if (id === 'new') {
    const made = await runAction((actor) => createEntry(actor, input.value, intent, saveId))
    if (!made.ok) return refused(made.failure)
    // The call below discards an autosave. Pass the created page's id, because the autosave under the id "new" may
    // belong to another new page in another tab.
    return redirectAfterTextSave(
      textRefOfLibraryPage(made.value.id),
      values,
      paths.organizeEntry(made.value.id),
      done[intent],
    )
  }
  const revision = parse(revisionNumber, oldestRevisionOf(values))
  if (!revision.ok) return refused(revision.failure)
  const saved = await runAction((actor) =>
    saveEntry(actor, { id, revision: revision.value, saveId }, input.value, intent),
  )
  const next = list ?? paths.organizeEntry(id)
  if (saved.ok) return redirectAfterTextSave(textRefOfLibraryPage(id), values, next, done[intent])
  const answer = await refused(saved.failure)
  const theirs = saved.failure.code === 'edited-meanwhile' ? await getEntryForEditor(await currentActor(), id) : null
  if (!theirs?.ok) return answer
  return mergeFormAfterEditConflict(
    textRefOfLibraryPage(id),
    { failure: answer.failure, values },
    entryFormValuesOf(theirs.value),
    mergeLibraryEdit,
  )
}

/** Unpublishes a library page even though the form cannot be saved, and returns a message that says so. */
async function unpublishAfterFailedSave(
  values: FormValues,
  failure: Failure,
): Promise<{ failure: Failure; values: FormValues }> {
  const done = await runAction((actor) => saveEntry(actor, { id: values.id ?? '', revision: 0 }, null, 'withdraw'))
  if (!done.ok) return { failure, values }
  refresh()
  const message = t('The page is unpublished, so only organizers can see it. Your changes aren’t saved yet.')
  const entry = await getEntryForEditor(await currentActor(), values.id ?? '')
  return {
    failure: { ...failure, message },
    values: formValuesAfterUnpublishing(values, entry.ok ? entry.value : null),
  }
}
