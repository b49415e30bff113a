import { listMessages } from '#lib/events/messages/api'
import { getMessagesForApi } from '#lib/events/messages/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'

export const GET = handle(listMessages, ({ actor, params }) => getMessagesForApi(actor, params.eventId))
