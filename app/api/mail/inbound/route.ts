import { receiveMail } from '#domains/events/rsvp/commands-inbound-mail'
import { receiveInbound } from '#domains/mail/api'
import { handle } from '#lib/http/handler/handle-json-route'
import { handleInboundEmail } from '#lib/http/handler/inbound-email'

/** The mail provider's webhook for incoming email: replies to calendar invitations, and bounces. */
export const POST = handle(receiveInbound, ({ request }) => handleInboundEmail(request, receiveMail))
