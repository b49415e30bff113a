import { editResource } from '#domains/resources/api'
import * as commands from '#domains/resources/commands-resources'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(editResource, ({ actor, params, body: { revision, ...resource } }) =>
  runActionAs(actor, (organizer) => commands.editResource(organizer, params.resourceId, resource, revision)),
)
