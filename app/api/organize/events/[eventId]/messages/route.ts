import { listMessages } from '#lib/events/messages/api'
import { getMessagesForApi } from '#lib/events/messages/queries-api'
import { handle } from '#lib/http/handler/handle'

/** The messages about an event, and the possible audiences of a new one. */
export const GET = handle(listMessages, ({ actor, params }) => getMessagesForApi(actor, params.eventId))
