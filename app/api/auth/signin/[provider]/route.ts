import { startProviderSignIn } from '#domains/people/api'
import { providerUnreachableError } from '#domains/people/rules-sign-in-providers'
import { findSignInProvider, startOAuth } from '#lib/auth/oauth'
import { handleForm } from '#lib/http/handler/handle-form'
import { limitProviderSignIns } from '#lib/http/rate-limits'
import { paths } from '#lib/paths'
import { fail, ok } from '#lib/result'
import { t } from '#lib/translation/t'

export const POST = handleForm(
  startProviderSignIn,
  { name: 'sign-in', back: (_params, { to }) => paths.signIn(to) },
  async ({ params, body, address }) => {
    const provider = findSignInProvider(params.provider)
    if (!provider) return fail('not-found', 'not-found', t('This site doesn’t offer that way to sign in.'))
    const limited = await limitProviderSignIns(address)
    if (!limited.ok) return limited
    const started = await startOAuth(provider, body.to)
    if (!started) return providerUnreachableError(provider.name)
    return ok({ to: started.to, json: { to: started.to }, cookies: [started.cookie] })
  },
)
