import { actByRsvpLink } from '#app/act-by-rsvp-link'
import { actByLink } from '#domains/events/pages/api'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'

/** Confirms, changes, cancels or restores an RSVP, using the token from an RSVP email. */
export const POST = handleForm(actByLink, { name: 'rsvp-link', back: ({ token }) => paths.rsvp(token) }, (call) =>
  actByRsvpLink(call, call.params.token, call.body),
)
