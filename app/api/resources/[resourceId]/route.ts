import { handle } from '#lib/http/handler/handle-json-route'
import { readResource } from '#lib/resources/api'
import { getResourceById } from '#lib/resources/queries-library'

export const GET = handle(readResource, ({ actor, params }) => getResourceById(actor, params.resourceId))
