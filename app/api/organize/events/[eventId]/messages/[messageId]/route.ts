import { changeMessage, readMessage } from '#lib/events/messages/api'
import { saveSendOrUnscheduleMessage } from '#lib/events/messages/commands'
import { getMessageForApi } from '#lib/events/messages/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { readTopicTeaser } from '#lib/notes/highlights/queries-teaser'

export const GET = handle(readMessage, ({ actor, params, query }) =>
  getMessageForApi(actor, params, query.page, readTopicTeaser),
)

/** Saves a message to guests, sends a test of it, sends it, or cancels its scheduled sending. */
export const POST = handle(changeMessage, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => saveSendOrUnscheduleMessage(organizer, params, body)),
)
