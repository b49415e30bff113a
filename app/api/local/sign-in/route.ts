import { signInHere } from '#domains/people/api'
import { signInLocally } from '#domains/people/commands'
import { sessionCookie } from '#lib/auth/session'
import { handleForm } from '#lib/http/handler/handle-form'
import { requireLocalRequest } from '#lib/http/require-local-request'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Signs in as a sample person, in local mode only. */
export const POST = handleForm(
  signInHere,
  { name: 'local-sign-in', back: () => paths.home() },
  async ({ body, request }) => {
    const local = requireLocalRequest()
    if (!local.ok) return local
    const done = await signInLocally(body.role, request.headers.get('user-agent') ?? '')
    if (!done.ok) return done
    return ok({ to: done.value.to, json: {}, cookies: [await sessionCookie(done.value.sessionId)] })
  },
)
