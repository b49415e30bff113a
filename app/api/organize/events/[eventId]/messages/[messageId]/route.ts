import { changeMessage, readMessage } from '#domains/events/messages/api'
import { saveSendOrUnscheduleMessage } from '#domains/events/messages/commands'
import { getMessageForApi } from '#domains/events/messages/queries-api'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const GET = handle(readMessage, ({ actor, params, query }) =>
  getMessageForApi(actor, params, query.page, readTopicTeaser),
)

/** Saves a message to guests, sends a test of it, sends it, or cancels its scheduled sending. */
export const POST = handle(changeMessage, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => saveSendOrUnscheduleMessage(organizer, params, body)),
)
