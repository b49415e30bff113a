import { handle } from '#lib/http/handler/handle-json-route'
import { listDiscussedTopics } from '#lib/notes/topics/api'
import { listTopicsForApi } from '#lib/notes/topics/queries-api'
import { ok } from '#lib/result'

export const GET = handle(listDiscussedTopics, async ({ actor, query }) =>
  ok(await listTopicsForApi(actor, query.page)),
)
