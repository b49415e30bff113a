import { listResources } from '#domains/resources/api'
import { getResources } from '#domains/resources/queries-library'
import { handle } from '#lib/http/handler/handle-json-route'
import { ok } from '#lib/result'

export const GET = handle(listResources, async ({ query }) => ok(await getResources(query)))
