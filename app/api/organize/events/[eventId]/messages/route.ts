import { listMessages } from '#domains/events/messages/api'
import { getMessagesForApi } from '#domains/events/messages/queries-api'
import { handle } from '#lib/http/handler/handle-json-route'

export const GET = handle(listMessages, ({ actor, params }) => getMessagesForApi(actor, params.eventId))
