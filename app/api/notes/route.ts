import { handle } from '#lib/http/handler/handle-json-route'
import { listPublishedNotes } from '#lib/notes/topics/api'
import { listNotesForApi } from '#lib/notes/topics/queries-api'
import { ok } from '#lib/result'

export const GET = handle(listPublishedNotes, async ({ actor, query }) => ok(await listNotesForApi(actor, query.page)))
