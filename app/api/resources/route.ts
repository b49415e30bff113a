import { handle } from '#lib/http/handler/handle-json-route'
import { listResources } from '#lib/resources/api'
import { getResources } from '#lib/resources/queries-library'
import { ok } from '#lib/result'

export const GET = handle(listResources, async ({ actor, query }) => ok(await getResources(actor, query)))
