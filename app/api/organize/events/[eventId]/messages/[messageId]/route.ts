import { changeMessage, readMessage } from '#lib/events/messages/api'
import { runMessageAction } from '#lib/events/messages/commands'
import { getMessageForApi } from '#lib/events/messages/queries-api'
import { handle } from '#lib/http/handler/handle'
import { runForActor } from '#lib/http/run-action'

/** A message with its email, and what happened for each recipient. */
export const GET = handle(readMessage, ({ actor, params, query }) => getMessageForApi(actor, params, query.page))

/** Saves, tests, sends or stops a message. */
export const POST = handle(changeMessage, ({ actor, params, body }) =>
  runForActor(actor, (organizer) => runMessageAction(organizer, params, body)),
)
