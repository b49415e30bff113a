import { receiveMail } from '#domains/events/rsvp/commands-inbound-mail'
import { receiveInboundMime } from '#domains/mail/api'
import { handle } from '#lib/http/handler/handle-json-route'
import { handleInboundEmail } from '#lib/http/handler/inbound-email'

/** Mailgun's webhook for incoming email. Mailgun posts the raw message only to a URL that ends in "mime". */
export const POST = handle(receiveInboundMime, ({ request }) => handleInboundEmail(request, receiveMail))
