'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import { z } from 'zod'
import { runForm, stayOnPage } from '#app/_shared/run-form'
import {
  basedOnArrivedSave,
  handleEditorButton,
  mergeFormAfterEditConflict,
  oldestRevisionOf,
  redirectAfterTextSave,
  redirectAndResetForms,
  withMyVersion,
} from '#app/organize/editor-action-helpers'
import { parseSentTexts } from '#components/editor/device-draft.ts'
import type { TextFormState } from '#components/editor/editor-form-state.ts'
import { serializeOverlaps } from '#components/editor/form-overlaps.ts'
import { changedPrivacySettings } from '#components/notes/changed-privacy-settings.ts'
import { mergeNotesEdit, notesToFormValues } from '#components/notes/notes-form-values.ts'
import { type FormState, type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { getTextHistory, keepTypedAsVersion, uploadPicture } from '#domains/notes/editing/autosave-and-history'
import {
  publishNotes,
  saveNotes,
  saveNotesDraft,
  shareNotes,
  startNotes,
  stopSharingNotes,
  unpublishNotes,
} from '#domains/notes/editing/commands'
import { closeBoardForNotes } from '#domains/notes/editing/commands-close-board'
import { emailNewLink, emailNotes, sendNotesEmailsNow } from '#domains/notes/editing/commands-emails'
import { removeUnpublishableFromNotes } from '#domains/notes/editing/commands-remove-unpublishable'
import type { TextRef } from '#domains/notes/editing/rules'
import { topicChanged } from '#domains/notes/editing/rules-saving'
import { saveTopic, type TopicConflict } from '#domains/notes/editing/topic-edits'
import { addLinkOfNotes } from '#domains/notes/links-for-library'
import { getNotesForEditor } from '#domains/notes/queries'
import { notesForm, notesIntent, topicEdit } from '#domains/notes/schema'
import { urlBody } from '#domains/resources/library/schema'
import { currentActor } from '#lib/http/current-request'
import { parse } from '#lib/http/handler/parse-with-schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { runAction, runActionWithFile } from '#lib/http/run-server-action'
import { newId } from '#lib/ids'
import { pictureMarkdown, picturesIn } from '#lib/markdown/links'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { id, optionalBoolean } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'

const eventIdForm = z.object({ eventId: id })
const reviewForm = eventIdForm.extend({
  intent: z.enum(['publish', 'share'], { error: tLater('Choose who can read these notes.') }),
})
const emailForm = eventIdForm.extend({ emailsSubscribers: optionalBoolean })
const takeBackForm = eventIdForm.extend({ readersKey: z.string().default('') })
const topicForm = z.preprocess(
  (values: FormValues) => ({ ...values, sentTexts: parseSentTexts(values) }),
  eventIdForm.and(topicEdit),
)
const commands = { draft: saveNotesDraft, save: saveNotes, share: shareNotes, publish: publishNotes }
const done = { share: 'shared', publish: 'published' }
const textRefOf = (eventId: string): TextRef => ({ textKind: 'notes', textId: eventId })

export async function writeNotes(_before: TextFormState, form: FormData): Promise<TextFormState> {
  const which = parse(eventIdForm, formValues(form))
  if (!which.ok) return { failure: which.failure, values: formValues(form) }

  const { eventId } = which.value
  const text = textRefOf(eventId)
  const { values: sent, failure: badPhoto } = await storeUploadedPhotos(text, form)
  const values = await basedOnArrivedSave(text, sent)

  const step = await handleEditorButton(text, values, paths.organizeNotesEditor(eventId))
  if (step) return { ...step, failure: step.failure ?? badPhoto }

  const intent = notesIntent.parse(values.intent)
  const failure = badPhoto ?? (await trySaving(eventId, intent, values))
  if (!failure) return redirectAfterTextSave(text, values, paths.organizeNotes(eventId), 'saved')
  if (failure.code !== 'edited-meanwhile') return { failure, values }

  return (await mergeWithSavedNotes(eventId, values, failure)) ?? { failure, values }
}

/** Saves one topic's text or takeaway. With scripts, the page stays as it is, and keeps what is typed elsewhere. */
export async function writeTopic(_before: FormState, form: FormData): Promise<FormState> {
  const { useMine, ...typed } = formValues(form)
  if (useMine) return withMyVersion({ ...typed, useMine })

  return runForm(form, topicForm, {
    command: (actor, { eventId, ...edit }) => saveTopic(actor, eventId, edit),
    done: ({ eventId }, conflict) => {
      if (conflict) return formAfterConflict(eventId, typed, conflict)
      return typed.inPlace ? stayOnPage() : redirectAndResetForms(paths.organizeNotes(eventId), 'saved')
    },
    refused: (state) => {
      // The page then shows who reads the notes now, and what has become of the topic.
      if (state.failure.kind === 'conflict') refresh()
      return state
    },
  })
}

async function formAfterConflict(eventId: string, values: FormValues, conflict: TopicConflict): Promise<FormState> {
  const { revision, base, merged, typed } = conflict
  // The page alone has the lines that stand beside the text, and a reload would lose them.
  await keepTypedAsVersion(await currentActor(), textRefOf(eventId), { markdown: typed, revision, formId: newId() })
  refresh()

  const basis = { revision: String(revision), base }
  const overlaps = merged.overlaps.length > 0 ? serializeOverlaps({ markdown: merged }) : ''
  return { failure: topicChanged().failure, values: { ...values, ...basis, markdown: merged.text, overlaps } }
}

/** Adds a link from the published notes to the library. One without a title leads to the form. */
export async function addLink(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm.extend(urlBody.shape), {
    command: (actor, { eventId, url }) => addLinkOfNotes(actor, url, { eventId }),
    done: ({ eventId }) =>
      redirectWithConfirmation(paths.organizeNotes(eventId), `link-added&at=${Date.now()}`, '#new-links'),
    refused: (state, { url }) => (state.failure.code === 'title-needed' ? redirect(paths.suggest(url)) : state),
  })
}

/** Publishes or shares the saved notes, if they still are what the review showed. */
export async function publishOrShare(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const choice = parse(reviewForm, values)
  if (!choice.ok) return { failure: choice.failure, values }

  const { eventId, intent } = choice.value
  await leaveIfTextIsUnsaved(eventId)

  const saved = await getNotesForEditor(await currentActor(), eventId)
  if (!saved.ok) return { failure: saved.failure, values }

  const failure = await trySaving(eventId, intent, { ...values, markdown: saved.value.notes?.markdown ?? '' })
  if (!failure) return redirectAndResetForms(paths.organizeNotes(eventId), done[intent])

  // The page itself says that the notes have changed, since this form is gone if someone else has published meanwhile.
  if (failure.kind === 'conflict' || failure.code === 'private-text')
    return redirectAndResetForms(paths.organizeNotes(eventId), failure.code)
  return { failure, values }
}

/** Leads to the editor if this person has typed a correction since the page was shown, which readers would miss. */
async function leaveIfTextIsUnsaved(eventId: string): Promise<void> {
  const { resumed } = await getTextHistory(await currentActor(), textRefOf(eventId))
  if (resumed) redirectWithConfirmation(paths.organizeNotesEditor(eventId), 'unsaved')
}

/** Checks the form, and runs the command of its button. Returns why that failed, or null. */
async function trySaving(eventId: string, intent: keyof typeof commands, values: FormValues): Promise<Failure | null> {
  const input = parse(notesForm, {
    ...values,
    revision: oldestRevisionOf(values),
    board: changedPrivacySettings(values),
    photos: values.photos === undefined ? undefined : picturesIn(values.photos),
  })
  if (!input.ok) return input.failure

  const saved = await runAction((actor) => commands[intent](actor, eventId, input.value))
  return saved.ok ? null : saved.failure
}

/** The form, merged with what someone else has saved meanwhile. Null if the saved notes can't be read. */
async function mergeWithSavedNotes(eventId: string, values: FormValues, failure: Failure) {
  const saved = await getNotesForEditor(await currentActor(), eventId)
  if (!saved.ok || !saved.value.notes) return null

  const theirs = notesToFormValues(saved.value.notes)
  return mergeFormAfterEditConflict(textRefOf(eventId), { failure, values }, theirs, mergeNotesEdit)
}

/** The form's values, after storing any photos that a browser without JavaScript has sent as files. */
async function storeUploadedPhotos(text: TextRef, form: FormData): Promise<FormState> {
  const values = formValues(form)
  for (const file of form.getAll('photoFiles')) {
    if (!(file instanceof File) || file.size === 0) continue
    const url = await runActionWithFile(async (actor) => uploadPicture(actor, text, await file.bytes()))
    if (!url.ok) return { values, failure: { ...url.failure, fields: { photos: [url.failure.message] } } }
    values.photos = `${values.photos ?? ''}\n${pictureMarkdown({ url: url.value, alt: '' })}`.trim()
  }
  return { values, failure: null }
}

/** Creates the notes of an event. */
export async function begin(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm, {
    command: (actor, { eventId }) => startNotes(actor, eventId),
    done: ({ eventId }) => redirect(paths.organizeNotes(eventId)),
  })
}

/** Removes what keeps the notes from being shared or published. */
export async function removeUnpublishable(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm, {
    command: (actor, { eventId }) => removeUnpublishableFromNotes(actor, eventId),
    done: ({ eventId }) => redirectAndResetForms(paths.organizeNotes(eventId), 'removed'),
  })
}

/** Closes the event's board, which drafts the notes. */
export async function closeBoard(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventIdForm, {
    command: (actor, { eventId }) => closeBoardForNotes(actor, eventId),
    done: ({ eventId }) => redirectAndResetForms(paths.organizeNotes(eventId), 'closed'),
  })
}

/** Ends the wait of the emails with the notes. */
export async function sendNow(_before: FormState, form: FormData): Promise<FormState> {
  await leaveIfTextIsUnsaved(formValues(form).eventId ?? '')

  return runForm(form, eventIdForm, {
    command: (actor, { eventId }) => sendNotesEmailsNow(actor, eventId),
    done: ({ eventId }) => redirectAndResetForms(paths.organizeNotes(eventId), 'sent'),
  })
}

/** Emails shared or published notes to those who are still due them, and if asked, to the other subscribers. */
export async function emailReaders(_before: FormState, form: FormData): Promise<FormState> {
  await leaveIfTextIsUnsaved(formValues(form).eventId ?? '')

  return runForm(form, emailForm, {
    command: (actor, { eventId, ...wanted }) => emailNotes(actor, eventId, wanted),
    done: ({ eventId }) => redirectAndResetForms(paths.organizeNotes(eventId), 'scheduled'),
  })
}

export async function sendNewLink(_before: FormState, form: FormData): Promise<FormState> {
  await leaveIfTextIsUnsaved(formValues(form).eventId ?? '')

  return runForm(form, eventIdForm, {
    command: (actor, { eventId }) => emailNewLink(actor, eventId),
    done: ({ eventId }) => redirectAndResetForms(paths.organizeNotes(eventId), 'sent'),
  })
}

/** Ends the link to shared notes. */
export async function stopSharing(_before: FormState, form: FormData): Promise<FormState> {
  return takeBack(form, stopSharingNotes, 'unshared')
}

export async function unpublish(_before: FormState, form: FormData): Promise<FormState> {
  return takeBack(form, unpublishNotes, 'taken-back')
}

function takeBack(form: FormData, command: typeof stopSharingNotes, outcome: string): Promise<FormState> {
  return runForm(form, takeBackForm, {
    command: (actor, { eventId, readersKey }) => command(actor, eventId, readersKey),
    done: ({ eventId }) => redirectAndResetForms(paths.organizeNotes(eventId), outcome),
    // A new page shows who reads the notes now, and has the button that fits.
    refused: async ({ failure, values }, { eventId }) => {
      if (failure.code === 'not-published') return redirectAndResetForms(paths.organizeNotes(eventId), outcome)
      if (failure.code === 'readers-changed') return redirectAndResetForms(paths.organizeNotes(eventId), failure.code)
      return { failure, values }
    },
  })
}
