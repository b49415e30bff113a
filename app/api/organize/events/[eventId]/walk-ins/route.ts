import { addWalkIn as operation } from '#domains/events/check-in/api'
import { addWalkIn } from '#domains/events/check-in/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

/** Adds a walk-in: someone who came without an RSVP. */
export const POST = handle(operation, ({ actor, params, body }) =>
  runActionAs(actor, (host) => addWalkIn(host, params.eventId, body)),
)
