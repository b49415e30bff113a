import { acceptModeratorInvitations } from '#domains/events/roles/moderators'
import { signInWithCode } from '#domains/people/api'
import { signInByCode, signInByCodeForm } from '#domains/people/commands'
import { sessionCookie } from '#lib/auth/session'
import { knownBrowserCookie } from '#lib/auth/signed-in-before-cookie'
import { handleForm } from '#lib/http/handler/handle-form'
import { bodyKind } from '#lib/http/handler/read-request-body'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Signs in with the six-digit code, in the browser that requested it. */
export const POST = handleForm(
  signInWithCode,
  {
    name: 'sign-in-code',
    back: (_params, { request = '' }) => paths.signInCode(request),
    neverStore: ['code'],
  },
  async ({ body, browser, request }) => {
    const signIn = bodyKind(request) === 'form' ? signInByCodeForm : signInByCode
    const done = await signIn(body, browser.hash, request.headers.get('user-agent') ?? '')
    if (!done.ok) return done
    if ('link' in done.value) return ok({ to: done.value.link })

    const { to, sessionId, email } = done.value
    await acceptModeratorInvitations(email)
    return ok({ to, json: {}, cookies: [await sessionCookie(sessionId), knownBrowserCookie(email)] })
  },
)
