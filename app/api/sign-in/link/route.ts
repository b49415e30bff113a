import { acceptModeratorInvitations } from '#domains/events/roles/moderators'
import { signInWithLink } from '#domains/people/api'
import { signInByLink } from '#domains/people/commands'
import { sessionCookie } from '#lib/auth/session'
import { knownBrowserCookie } from '#lib/auth/signed-in-before-cookie'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  signInWithLink,
  {
    name: 'sign-in-link',
    back: (_params, { token = '' }) => paths.signInLink(token),
    neverStore: ['token'],
  },
  async ({ body, request }) => {
    const done = await signInByLink(body, request.headers.get('user-agent') ?? '')
    if (!done.ok) return done
    const { to, sessionId, email } = done.value
    await acceptModeratorInvitations(email)
    return ok({ to, json: {}, cookies: [await sessionCookie(sessionId), knownBrowserCookie(email)] })
  },
)
