import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { changeResourceStatus } from '#lib/resources/api'
import { mergeResource, removeResource } from '#lib/resources/commands-resources'

export const POST = handle(changeResourceStatus, ({ actor, params: { resourceId }, body }) =>
  runActionAs(actor, (organizer) =>
    body.action === 'merge' ? mergeResource(organizer, resourceId, body.into) : removeResource(organizer, resourceId),
  ),
)
