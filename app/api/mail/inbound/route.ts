import { receiveMail } from '#lib/events/rsvp/commands-inbound'
import { handle } from '#lib/http/handler/handle'
import { handleInbound } from '#lib/http/inbound'
import { receiveInbound } from '#lib/mail/api'

/** Takes emails that a mail provider passes on: answers from calendars, and reports about undeliverable emails. */
export const POST = handle(receiveInbound, ({ request }) => handleInbound(request, receiveMail))
