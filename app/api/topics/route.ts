import { listDiscussedTopics } from '#domains/notes/topics/api'
import { listTopicsForApi } from '#domains/notes/topics/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'
import { ok } from '#lib/result'

export const GET = handle(listDiscussedTopics, async ({ query }) => ok(await listTopicsForApi(query.page)))
