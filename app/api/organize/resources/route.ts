import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { createResource } from '#lib/resources/api'
import { addResource } from '#lib/resources/commands-resources'

export const POST = handle(createResource, ({ actor, body }) =>
  runActionAs(actor, (organizer) => addResource(organizer, body)),
)
