import { editEvent, readWrittenEvent } from '#lib/events/api-manage-events'
import * as commands from '#lib/events/commands'
import { getEditableEvent } from '#lib/events/queries-manage-events-api'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const GET = handle(readWrittenEvent, ({ actor, params }) => getEditableEvent(actor, params.eventId))

export const POST = handle(
  editEvent,
  ({ actor, params, body: { revision, emailGuests, emailInvited, note, samePlace, ...event } }) =>
    runActionAs(actor, (organizer) =>
      commands.editEvent(organizer, params.eventId, revision, event, { emailGuests, emailInvited, note, samePlace }),
    ),
)
