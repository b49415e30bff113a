import { listPublishedNotes } from '#domains/notes/topics/api'
import { listNotesForApi } from '#domains/notes/topics/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'
import { ok } from '#lib/result'

export const GET = handle(listPublishedNotes, async ({ query }) => ok(await listNotesForApi(query.page)))
