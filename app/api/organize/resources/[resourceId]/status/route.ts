import { changeResourceStatus } from '#domains/resources/api'
import { mergeResource, removeResource } from '#domains/resources/commands-resources'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(changeResourceStatus, ({ actor, params: { resourceId }, body }) =>
  runActionAs(actor, (organizer) =>
    body.action === 'merge' ? mergeResource(organizer, resourceId, body.into) : removeResource(organizer, resourceId),
  ),
)
