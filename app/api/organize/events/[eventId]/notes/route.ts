import { changeNotes, readNotes } from '#domains/notes/editing/api'
import { runNotesAction } from '#domains/notes/editing/commands-api'
import { editableTopicsOf } from '#domains/notes/editing/topic-edits'
import { getNotesForEditor } from '#domains/notes/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok } from '#lib/result'

/** An event's notes, published or draft. Only for people who may edit the notes. */
export const GET = handle(readNotes, async ({ actor, params }) => {
  const found = await getNotesForEditor(actor, params.eventId)
  if (!found.ok) return found
  const { notes, hiddenWords } = found.value
  if (!notes) return ok({ notes, hiddenWords })
  const { status, visibility, revision, markdown, updatedAt, extras } = notes
  const topics = editableTopicsOf(notes).map(({ id, title, text }) => ({ id, title, markdown: text }))
  return ok({ notes: { status, visibility, revision, markdown, topics, updatedAt, ...extras }, hiddenWords })
})

export const POST = handle(changeNotes, ({ actor, params, body }) =>
  runActionAs(actor, (editor) => runNotesAction(editor, params.eventId, body)),
)
