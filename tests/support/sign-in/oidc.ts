import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { Provider } from 'oidc-provider'
import { oidcClient } from '#tests/support/sign-in/oidc-client'

/** What the provider says about an account, besides its `sub`. */
export type Account = {
  name?: string
  email?: string
  email_verified?: boolean
  xms_edov?: boolean | string
  hd?: string
}

/**
 * Starts an OpenID Connect provider on 127.0.0.1. Its sign-in page has a button for each account, and Cancel.
 * @param accounts - by their `sub`; may change while it runs
 * @param site - the address of the site that people come back to
 * @param claimsInIdToken - as Google does; else only the userinfo endpoint has name and email address
 */
export async function startOidcProvider(
  accounts: Readonly<Record<string, Account>>,
  site: string,
  { port = 0, claimsInIdToken = false } = {},
): Promise<{ issuer: string; stop: () => Promise<void> }> {
  const server = createServer()
  server.listen(port, '127.0.0.1')
  await once(server, 'listening')
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: oidcClient.clientId,
        client_secret: oidcClient.clientSecret,
        redirect_uris: ['oidc', 'google'].map((id) => `${site}/api/auth/callback/${id}`),
      },
    ],
    claims: { openid: ['sub'], email: ['email', 'email_verified', 'xms_edov', 'hd'], profile: ['name'] },
    findAccount: (_context, sub) => ({ accountId: sub, claims: () => ({ sub, ...accounts[sub] }) }),
    // No one is asked for consent.
    async loadExistingGrant({ oidc }) {
      const grant = new oidc.provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId })
      grant.addOIDCScope('openid email profile')
      await grant.save()
      return grant
    },
    interactions: { url: (_context, { uid }) => `/interaction/${uid}` },
    features: { devInteractions: { enabled: false } },
    conformIdTokenClaims: !claimsInIdToken,
    ttl: { AccessToken: 60, Grant: 60, IdToken: 60, Interaction: 60, Session: 60 },
    cookies: { keys: ['a cookie key of the tests'] },
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  })
  const serve = provider.callback()
  server.on('request', (request, response) => {
    if (!request.url?.startsWith('/interaction/')) return serve(request, response)
    if (request.method === 'POST') return void choose(provider, request, response)
    const buttons = Object.keys(accounts).map((sub) => `<button name="account" value="${sub}">${sub}</button>`)
    response.setHeader('content-type', 'text/html; charset=utf-8')
    response.end(
      `<!doctype html><title>Example ID</title><form method="post">${buttons.join('')}<button>Cancel</button></form>`,
    )
  })
  const stop = async () => {
    server.closeAllConnections()
    server.close()
    await once(server, 'close')
  }
  return { issuer, stop }
}

async function choose(provider: Provider, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const accountId = new URLSearchParams(await text(request)).get('account')
  const result = accountId ? { login: { accountId } } : { error: 'access_denied', error_description: 'Canceled' }
  await provider.interactionFinished(request, response, result)
}

/**
 * What a browser does at the provider: opens the address that the site sent it to, and picks an account or Cancel (null).
 * Returns the address that leads back to the site.
 */
export async function visitProvider(address: URL, account: string | null): Promise<URL> {
  const jar = new Map<string, string>()
  let next = address
  while (next.origin === address.origin) {
    const isForm = next.pathname.startsWith('/interaction/')
    const answer = await fetch(next, {
      redirect: 'manual',
      headers: { cookie: [...jar].map((pair) => pair.join('=')).join('; ') },
      ...(isForm && { method: 'POST', body: new URLSearchParams(account ? { account } : {}) }),
    })
    for (const line of answer.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? []
      jar.set(name, value)
    }
    const location = answer.headers.get('location')
    if (!location) throw new Error(`The provider answers ${answer.status}: ${await answer.text()}`)
    next = new URL(location, next)
  }
  return next
}
