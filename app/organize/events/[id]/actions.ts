'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import { z } from 'zod'
import { runForm, stayOnPage } from '#app/_shared/run-form'
import type { LeftOverState } from '#components/events/overview/left-over-topics.tsx'
import type { FormState } from '#components/ui/form/form-state.ts'
import { changeLeftOverTopic } from '#domains/board/commands-left-over'
import { leftOverChange } from '#domains/board/model/schema'
import { choiceFields } from '#domains/events/changes/schema'
import { deleteDraft, publishEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'
import { id } from '#lib/text/schemas'

const eventIdForm = z.object({ id })

/** Publishes a draft. */
export async function publish(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm, {
    command: (actor, { id }) => publishEvent(actor, id),
    done: ({ id }) => redirect(`${paths.organizeEvent(id)}?done=published`),
  })
}

/** Restores a canceled event and invites its guests again. */
export async function restore(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm.extend(choiceFields), {
    command: (actor, input) => restoreEvent(actor, input.id, input),
    done: ({ id }) => redirect(`${paths.organizeEvent(id)}?done=restored`),
  })
}

/** Makes a published event a draft again. */
export async function withdraw(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm, {
    command: (actor, { id }) => unpublishEvent(actor, id),
    done: ({ id }, { stopped }) =>
      redirect(`${paths.organizeEvent(id)}?done=${stopped.length > 0 ? 'withdrawn-stopped' : 'withdrawn'}`),
  })
}

/** Deletes a draft. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm, {
    command: (actor, { id }) => deleteDraft(actor, id),
    done: () => redirectWithConfirmation(paths.organize(), 'deleted'),
  })
}

/** Brings up or drops a left-over topic, or undoes the drop. */
export async function changeLeftOver(before: LeftOverState, form: FormData): Promise<LeftOverState> {
  const sent = before?.sent ?? {}
  const state = await runForm(form, leftOverChange.extend({ id }), {
    command: (actor, { id, ...change }) => changeLeftOverTopic(actor, id, change),
    done: ({ fromTopicId }, _done, values): LeftOverState => ({
      ...stayOnPage(),
      sent: { ...sent, [fromTopicId]: values },
    }),
  })
  if (!state.failure) return state

  // Someone else may have changed the list.
  refresh()
  return { ...state, sent }
}
