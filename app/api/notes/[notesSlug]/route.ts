import { readPublishedNotes } from '#domains/notes/topics/api'
import { getNotesForApi } from '#domains/notes/topics/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'

export const GET = handle(readPublishedNotes, ({ params }) => getNotesForApi(params.notesSlug))
