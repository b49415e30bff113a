import { createResource } from '#domains/resources/api'
import { addResource } from '#domains/resources/commands-resources'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(createResource, ({ actor, body }) =>
  runActionAs(actor, (organizer) => addResource(organizer, body)),
)
