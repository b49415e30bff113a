import { answerInvitation } from '#domains/events/invitations/api'
import { invitationCookiesFor, rsvpByInvitation } from '#domains/events/rsvp/invitation'
import { handleForm } from '#lib/http/handler/handle-form'
import { registerRouteBypassingNext } from '#lib/http/server/routes-bypassing-next'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  answerInvitation,
  { name: 'invitation', back: ({ token }) => paths.invitation(token) },
  async ({ actor, params, body }) => {
    const done = await rsvpByInvitation(actor, params.token, body)
    if (!done.ok) return done
    return ok({
      to: paths.invitation(params.token),
      json: done.value,
      cookies: await invitationCookiesFor(actor, params.token, done.value),
    })
  },
)

registerRouteBypassingNext(POST)
