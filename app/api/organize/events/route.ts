import { createEvent } from '#domains/events/edit/api'
import * as commands from '#domains/events/edit/commands'
import { getSite } from '#domains/site/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

/** Creates an event as a draft. */
export const POST = handle(createEvent, ({ actor, body: { copyOf, ...event } }) =>
  runActionAs(actor, async (organizer) =>
    commands.createEvent(organizer, { ...event, timeZone: event.timeZone ?? (await getSite()).timeZone }, copyOf),
  ),
)
