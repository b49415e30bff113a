import { ServerResponse } from 'node:http'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { signInByLink } from '#domains/people/commands'
import { visitor } from '#lib/auth/actor'
import { actorOfCookieHeader } from '#lib/auth/session'
import { hasSignedInBefore } from '#lib/auth/signed-in-before-cookie'
import { db } from '#lib/db/client'
import { env, type SignInProvider, setEnv } from '#lib/env'
import { browserHashOf } from '#lib/http/browser-identity'
import { type Draft, readCookielessDraft, readDraft } from '#lib/http/form-drafts'
import { withRequestContext } from '#lib/http/request-context'
import { log } from '#lib/log'
import { anEvent, aPerson, valued } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'
import { freePort } from '#tests/support/network/ports'
import { allowLog } from '#tests/support/runner/strict-log'
import { type Account, startOidcProvider, visitProvider } from '#tests/support/sign-in/oidc'
import { oidcClient } from '#tests/support/sign-in/oidc-client'
import { GET } from '../../../app/api/auth/callback/[provider]/route.ts'
import { POST } from '../../../app/api/auth/signin/[provider]/route.ts'

allowLog('a sign-in provider')

const ana = 'ana@example.org'
const site = 'http://127.0.0.1:3000'
const accounts: Record<string, Account> = {
  ana: { name: 'Ana of Example ID', email: 'Ana@Example.org', email_verified: true },
  bo: { name: 'Bo', email: 'bo@example.org', email_verified: false },
  eve: { email: 'eve@example.org', email_verified: true, hd: 'example.org' },
  cleo: { name: 'Cleo' },
  dai: { email: 'dai@example.org' },
}

let provider: Awaited<ReturnType<typeof startOidcProvider>>
let settings: Extract<SignInProvider, { issuer: string }>
const warnings = vi.spyOn(log(), 'warn')
const original = env()
beforeAll(async () => {
  provider = await startOidcProvider(accounts, site)
  settings = { id: 'oidc', name: 'Example ID', issuer: provider.issuer, ...oidcClient }
})
afterAll(() => provider.stop())
beforeEach(() => setEnv({ ...original, signInProviders: [settings] }))
afterEach(() => {
  warnings.mockClear()
  setEnv(original)
})

/** A browser with its cookies. */
class Browser {
  readonly #cookies = new Map<string, string>()

  get cookies(): string | null {
    return this.#cookies.size > 0 ? [...this.#cookies].map((pair) => pair.join('=')).join('; ') : null
  }

  async #open(route: typeof GET, url: URL, form?: Record<string, string>): Promise<Response> {
    const request = new Request(url, {
      headers: { host: '127.0.0.1:3000', accept: 'text/html', ...(this.cookies && { cookie: this.cookies }) },
      ...(form && { method: 'POST', body: new URLSearchParams(form) }),
    })
    const context = { response: new ServerResponse(request as never), address: '127.0.0.1', loopback: true, nonce: '' }
    const params = Promise.resolve({ provider: url.pathname.split('/').at(-1) ?? '' })
    const answer = await withRequestContext(context, () => route(request, { params }))
    for (const line of answer.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? []
      if (/Max-Age=0/.test(line)) this.#cookies.delete(name)
      else this.#cookies.set(name, value)
    }
    return answer
  }

  /** Presses the provider's button. Returns where the site leads to. */
  async leave(to = '', id = 'oidc'): Promise<URL> {
    const { headers } = await this.#open(POST, new URL(`/api/auth/signin/${id}`, site), { to })
    return new URL(headers.get('location') ?? (headers.get('refresh') ?? '').replace('0; url=', ''), site)
  }

  /** Comes back from the provider. Returns where the site leads to. */
  async return(address: URL): Promise<URL> {
    const answer = await this.#open(GET, address)
    expect(answer.status).toBe(303)
    return new URL(answer.headers.get('location') ?? '', site)
  }

  /** Signs in with one of the provider's accounts, or cancels there. */
  async signIn(account: string | null, to?: string): Promise<URL> {
    return this.return(await visitProvider(await this.leave(to), account))
  }

  /** What the form at this address shows. */
  async draft({ searchParams }: URL, form = 'sign-in'): Promise<Draft | null> {
    return readDraft(browserHashOf(this.cookies), form, searchParams.get('draft') ?? undefined)
  }
}

const signedIn = (browser: Browser) => actorOfCookieHeader(browser.cookies)

it('signs in the person whose email address the provider has verified, whatever its case', async () => {
  const ana = await aPerson('Ana')
  const browser = new Browser()
  expect((await browser.signIn('ana', '/events?past')).href).toBe(`${site}/events?past`)
  expect(await signedIn(browser)).toMatchObject({ kind: 'member', id: ana.id, name: 'Ana' })
  expect(hasSignedInBefore(browser.cookies, ana.email)).toBe(true)
  expect(await db().person.count()).toBe(1)
})

it('makes an invited person moderator', async () => {
  const ana = await aPerson('Ana')
  const event = await anEvent()
  await db().moderatorInvitation.create({ data: { eventId: event.id, email: ana.email } })
  await new Browser().signIn('ana')
  expect(await db().eventModerator.findMany()).toMatchObject([{ eventId: event.id, personId: ana.id }])
})

it('asks someone new for a name, and offers the one that the provider gave', async () => {
  const browser = new Browser()
  const page = await browser.signIn('ana', '/events')
  expect(await browser.draft(page, 'provider-name')).toMatchObject({ values: { name: 'Ana of Example ID' } })
  expect([await signedIn(browser), await db().person.count()]).toEqual([visitor, 0])
  const token = decodeURIComponent(page.pathname.split('/').at(-1) ?? '')
  expect(valued(await signInByLink({ token, name: 'Ana' }, 'a test'))).toMatchObject({ email: ana, to: '/events' })
})

it('takes the claims of the ID token where they are complete, as with Google', async () => {
  await aPerson('Ana')
  const google = await startOidcProvider(accounts, site, { claimsInIdToken: true })
  setEnv({ ...original, signInProviders: [{ ...settings, id: 'google', issuer: google.issuer }] })
  const browser = new Browser()
  await browser.return(await visitProvider(await browser.leave('', 'google'), 'ana'))
  await google.stop()
  expect(await signedIn(browser)).toMatchObject({ email: ana })
})

it.each([
  ['an unverified address', 'bo', 'unverified-address', { email: 'bo@example.org' }],
  ['an address without a word on it', 'dai', 'unverified-address', { email: 'dai@example.org' }],
  ['no address', 'cleo', 'no-address', {}],
  ['Cancel', null, 'provider-refused', {}],
])('leads from %s to the form for email', async (_what, account, code, values) => {
  await aPerson('Bo')
  await aPerson('Dai')
  const browser = new Browser()
  const page = await browser.signIn(account, '/events')
  expect([page.pathname, page.searchParams.get('to')]).toEqual(['/sign-in', '/events'])
  expect(await browser.draft(page)).toEqual({ values, failure: expect.objectContaining({ code }) })
  expect(await signedIn(browser)).toEqual(visitor)
})

it('asks an account without a name for one', async () => {
  await db().person.update({ where: { id: (await aPerson('Ana')).id }, data: { name: '' } })

  expect((await new Browser().signIn('ana')).pathname).toMatch(/^\/sign-in\/link\//)
  expect(await db().session.count()).toBe(0)
})

async function signInWithGoogle(browser: Browser, account: string): Promise<URL> {
  setEnv({ ...original, signInProviders: [{ ...settings, id: 'google' }] })
  return browser.return(await visitProvider(await browser.leave('/events', 'google'), account))
}

it('admits someone at a listed domain by the site’s issuer, or by Google with hd', async () => {
  await closeSite(['example.org'])

  expect((await new Browser().signIn('ana')).pathname).toMatch(/^\/sign-in\/link\//)
  expect((await signInWithGoogle(new Browser(), 'eve')).pathname).toMatch(/^\/sign-in\/link\//)
})

it('leads a private Google account at a listed domain to the email, unless it is a member’s', async () => {
  const browser = new Browser()
  await closeSite(['example.org'])

  const page = await signInWithGoogle(browser, 'ana')
  expect([page.pathname, page.searchParams.get('to')]).toEqual(['/sign-in', '/events'])
  expect(await browser.draft(page)).toMatchObject({ values: { email: ana }, failure: { code: 'email-needed' } })
  expect([await db().signInRequest.count(), await db().person.count()]).toEqual([0, 0])

  await aPerson('Ana')
  expect((await signInWithGoogle(browser, 'ana')).pathname).toBe('/events')
})

it('takes a private Google account on a public site that still lists its domain', async () => {
  await closeSite(['example.org'])
  await db().site.updateMany({ data: { access: 'public' } })

  expect((await signInWithGoogle(new Browser(), 'ana')).pathname).toMatch(/^\/sign-in\/link\//)
})

it('asks for another address if the provider’s isn’t admitted', async () => {
  const browser = new Browser()
  await closeSite(['team.example.org'])

  const draft = await browser.draft(await browser.signIn('ana'))
  expect(draft?.values).toEqual({})
  expect(draft?.failure?.message).toContain('enter it here')
})

it('does not let a removed person in', async () => {
  await aPerson('Ana', { removedAt: new Date() })
  const browser = new Browser()
  expect(await browser.draft(await browser.signIn('ana'))).toMatchObject({ failure: { code: 'removed' } })
  expect(await db().session.count()).toBe(0)
})

it('accepts an answer once, and only for the latest sign-in', async () => {
  await aPerson('Ana')
  const browser = new Browser()
  const [first, second] = [await browser.leave(), await browser.leave()]
  const expired = { failure: { code: 'provider-expired' } }
  expect(await browser.draft(await browser.return(await visitProvider(first, 'ana')))).toMatchObject(expired)
  const answer = await visitProvider(second, 'ana')
  expect(await browser.draft(await browser.return(answer))).toMatchObject(expired)
  const third = await visitProvider(await browser.leave(), 'ana')
  expect((await browser.return(third)).pathname).toBe('/')
  expect(await browser.draft(await browser.return(third))).toMatchObject(expired)
  expect(await db().session.count()).toBe(1)
})

it('tells a browser without cookies that they are needed', async () => {
  const answer = await visitProvider(await new Browser().leave(), 'ana')
  const page = await new Browser().return(answer)
  const draft = await readCookielessDraft('sign-in', page.searchParams.get('draft') ?? '')
  expect(draft).toMatchObject({ failure: { code: 'cookies-needed' } })
})

it('leads back to the form while the provider is down, and logs why', async () => {
  const issuer = `http://127.0.0.1:${await freePort()}`
  setEnv({ ...original, signInProviders: [{ ...settings, issuer }] })
  const browser = new Browser()
  const page = await browser.leave('/events')
  expect([page.pathname, page.searchParams.get('to')]).toEqual(['/sign-in', '/events'])
  expect(await browser.draft(page)).toMatchObject({ failure: { code: 'provider-down' } })
  expect(warnings).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ provider: 'oidc', reason: expect.stringContaining('ECONNREFUSED') }),
    expect.anything(),
  )
})

it('logs that the client secret is wrong', async () => {
  setEnv({ ...original, signInProviders: [{ ...settings, clientSecret: 'an old one' }] })
  const browser = new Browser()
  expect(await browser.draft(await browser.signIn('ana'))).toMatchObject({ failure: { code: 'provider-failed' } })
  expect(warnings).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ provider: 'oidc', reason: expect.stringContaining('invalid_client') }),
    expect.anything(),
  )
})

it('logs the reason that a provider gives, without the address in it', async () => {
  const browser = new Browser()
  const state = (await browser.leave()).searchParams.get('state') ?? ''
  const answer = new URL('/api/auth/callback/oidc', site)
  answer.search = new URLSearchParams({
    state,
    error: 'server_error',
    error_description: `${ana} has no role`,
  }).toString()
  expect(await browser.draft(await browser.return(answer))).toMatchObject({ failure: { code: 'provider-failed' } })
  expect(warnings).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ provider: 'oidc', reason: 'server_error: [address] has no role' }),
    expect.anything(),
  )
})

it.each([
  [{ xms_edov: true }, 'member'],
  [{ xms_edov: '1' }, 'member'],
  [{ xms_edov: false }, 'visitor'],
  [{ xms_edov: true, email_verified: false }, 'visitor'],
  [{}, 'visitor'],
])('reads Microsoft Entra’s claim for a verified address, and logs a refusal: %j', async (claims, kind) => {
  await aPerson('Ana')
  const entra = await startOidcProvider({ ana: { email: ana, ...claims } }, site, { claimsInIdToken: true })
  onTestFinished(entra.stop)
  setEnv({ ...original, signInProviders: [{ ...settings, issuer: entra.issuer }] })
  const browser = new Browser()
  await browser.signIn('ana')
  expect((await signedIn(browser)).kind).toBe(kind)
  const warning = [
    { provider: 'oidc', code: 'unverified-address' },
    'a sign-in provider did not verify the email address',
  ]
  expect(warnings.mock.calls).toEqual(kind === 'member' ? [] : [warning])
})
