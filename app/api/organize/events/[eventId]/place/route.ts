import { changePlace, readPlace } from '#domains/events/venue/api'
import { getEditablePlace, saveVenueFromApi } from '#domains/events/venue/venue'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const GET = handle(readPlace, ({ actor, params }) => getEditablePlace(actor, params.eventId))

export const POST = handle(changePlace, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => saveVenueFromApi(organizer, params.eventId, body)),
)
