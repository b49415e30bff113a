import { handle } from '#lib/http/handler/handle-json-route'
import { readPublishedNotes } from '#lib/notes/topics/api'
import { getNotesForApi } from '#lib/notes/topics/queries-api'

export const GET = handle(readPublishedNotes, ({ actor, params }) => getNotesForApi(actor, params.notesSlug))
