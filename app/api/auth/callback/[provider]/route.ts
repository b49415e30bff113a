import { acceptModeratorInvitations } from '#domains/events/roles/moderators'
import { finishProviderSignIn } from '#domains/people/api'
import { signInByProvider } from '#domains/people/commands'
import { nameRequiredError } from '#domains/people/person/rules'
import { returnPath, signInBody } from '#domains/people/person/schema'
import {
  checkProviderProfile,
  cookiesNeededError,
  type ProviderProfile,
  provesCurrentAddress,
  providerBadResponseError,
  providerRefusedError,
  providerSignInExpiredError,
} from '#domains/people/rules-sign-in-providers'
import {
  clearPendingSignInCookie,
  findSignInProvider,
  finishOAuth,
  type PendingSignIn,
  readPendingSignIn,
} from '#lib/auth/oauth'
import { sessionCookie } from '#lib/auth/session'
import { knownBrowserCookie } from '#lib/auth/signed-in-before-cookie'
import type { SignInProvider } from '#lib/env'
import { identifyBrowser } from '#lib/http/browser-identity'
import { saveFormDraft } from '#lib/http/form-drafts'
import { redirectOrJsonResponse, redirectToForm } from '#lib/http/handler/handle-form'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitProviderSignIns } from '#lib/http/rate-limits'
import { log } from '#lib/log'
import { paths } from '#lib/paths'
import { type Failure, fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Signs someone in with the email address that their provider has verified. */
export const GET = handle(finishProviderSignIn, async ({ params, query, request, address }) => {
  const provider = findSignInProvider(params.provider)
  if (!provider) return fail('not-found', 'not-found', t('This site doesn’t offer that way to sign in.'))
  const cookies = request.headers.get('cookie')
  const browser = identifyBrowser(cookies)
  const pending = readPendingSignIn(cookies)
  const to = returnPath.parse(pending?.returnTo)

  /** Returns to the sign-in form, with the error and the provider's email address. */
  const redirectWithFailure = async (failure: Failure, email?: unknown) => {
    const form = { name: 'sign-in', body: signInBody, params: undefined, back: () => paths.signIn(to) }
    const answer = await redirectToForm(form, undefined, { email }, browser, failure, cookies === null)
    answer.headers.append('set-cookie', clearPendingSignInCookie())
    return answer
  }

  // The browser was given an id cookie when sign-in started. If it needs a new one now, it isn't storing cookies.
  if (browser.cookie) return redirectWithFailure(cookiesNeededError().failure)
  const limited = await limitProviderSignIns(address)
  const answered = limited.ok ? await readProfileFromSignInProvider(provider, query, pending) : limited
  if (!answered.ok) return redirectWithFailure(answered.failure)
  const checked = checkProviderProfile(answered.value, provider.name)
  if (!checked.ok) {
    log().warn(
      { provider: provider.id, code: checked.failure.code },
      'a sign-in provider did not verify the email address',
    )
    return redirectWithFailure(checked.failure, answered.value.email)
  }

  const { email } = checked.value
  const isCurrent = provesCurrentAddress(provider, answered.value)
  const userAgent = request.headers.get('user-agent') ?? ''
  const done = await signInByProvider({ email, to, isCurrent }, browser.hash, userAgent)
  if (!done.ok) return redirectWithFailure(done.failure, done.failure.code === 'email-needed' ? email : undefined)

  if ('link' in done.value) {
    const values = { name: checked.value.name ?? '' }
    const draft = await saveFormDraft(browser.hash, 'provider-name', {
      values,
      failure: nameRequiredError().failure,
    })
    return redirectOrJsonResponse(303, [clearPendingSignInCookie()], `${done.value.link}?draft=${draft}`)
  }
  const { sessionId, to: next } = done.value
  await acceptModeratorInvitations(email)
  return redirectOrJsonResponse(
    303,
    [clearPendingSignInCookie(), await sessionCookie(sessionId), knownBrowserCookie(email)],
    next,
  )
})

async function readProfileFromSignInProvider(
  provider: SignInProvider,
  query: Record<string, string | undefined>,
  pending: PendingSignIn | null,
): Promise<Result<ProviderProfile>> {
  if (!pending || pending.state !== query.state) return providerSignInExpiredError(provider.name)
  if (query.error === 'access_denied') return providerRefusedError(provider.name)
  const given = Object.entries(query).filter((pair): pair is [string, string] => pair[1] !== undefined)
  const profile = await finishOAuth(provider, Object.fromEntries(given), pending)
  return profile ? ok(profile) : providerBadResponseError(provider.name)
}
