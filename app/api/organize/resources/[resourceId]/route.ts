import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { editResource } from '#lib/resources/api'
import * as commands from '#lib/resources/commands-resources'

export const POST = handle(editResource, ({ actor, params, body: { revision, ...resource } }) =>
  runActionAs(actor, (organizer) => commands.editResource(organizer, params.resourceId, resource, revision)),
)
