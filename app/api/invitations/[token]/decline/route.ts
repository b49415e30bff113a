import { declineInvitation } from '#domains/events/invitations/api'
import { setInvitationDeclined } from '#domains/events/rsvp/decline-invitation'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  declineInvitation,
  { name: 'invitation', back: ({ token }) => paths.invitation(token) },
  async ({ actor, params, body }) => {
    const done = await setInvitationDeclined(actor, params.token, body)
    return done.ok ? ok({ to: paths.invitation(params.token), json: {} }) : done
  },
)
