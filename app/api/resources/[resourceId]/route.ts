import { readResource } from '#domains/resources/api'
import { getResourceById } from '#domains/resources/queries-library'
import { handle } from '#lib/http/handler/handle-json-route'

export const GET = handle(readResource, ({ params }) => getResourceById(params.resourceId))
