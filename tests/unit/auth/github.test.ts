import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { checkProviderProfile } from '#domains/people/rules-sign-in-providers'
import { finishOAuth, readPendingSignIn, startOAuth } from '#lib/auth/oauth'
import type { SignInProvider } from '#lib/env'
import { log } from '#lib/log'
import { useEnv } from '#tests/support/runner/env'

// The answers are those of GitHub's documentation: "Authorizing OAuth apps", "Get the authenticated user", "List email
// addresses for the authenticated user" and "Troubleshooting OAuth app access token request errors".

const token = { access_token: 'gho_16C7e42F292c6912E7710c838347Ae178B4a', scope: 'user:email', token_type: 'bearer' }
const user = { login: 'octocat', id: 1, name: 'monalisa octocat', email: 'public@example.org' }
const main = { email: 'Octocat@example.org', verified: true, primary: true, visibility: 'public' }
const other = { email: 'old@example.org', verified: true, primary: false, visibility: null }

let answers: Record<string, unknown>
const server = createServer((request, response) => {
  const { pathname } = new URL(request.url ?? '', 'http://here')
  const isAllowed =
    pathname === '/login/oauth/access_token' || request.headers.authorization?.endsWith(token.access_token)
  response.writeHead(isAllowed && answers[pathname] ? 200 : 401, { 'content-type': 'application/json' })
  response.end(JSON.stringify(answers[pathname] ?? {}))
})
const warnings = vi.spyOn(log(), 'warn').mockImplementation(() => undefined)
let github: SignInProvider

beforeAll(async () => {
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  github = { id: 'github', name: 'GitHub', site: url, api: url, clientId: 'an id', clientSecret: 'a secret' }
})
afterAll(() => {
  warnings.mockRestore()
  server.close()
})
beforeEach(() => {
  useEnv()
  warnings.mockClear()
  answers = { '/login/oauth/access_token': token, '/user': user, '/user/emails': [other, main] }
})

/** Signs in at GitHub, which sends the person back with a code. */
async function signIn() {
  const started = await startOAuth(github)
  const state = new URL(started?.to ?? '').searchParams.get('state') ?? ''
  const pending = readPendingSignIn(started?.cookie.split(';')[0] ?? null)
  if (!pending) throw new Error('The browser has nothing to come back with.')
  const profile = await finishOAuth(github, { code: 'a code', state }, pending)
  return profile && checkProviderProfile(profile, 'GitHub')
}

it('asks for the email addresses only', async () => {
  const { pathname, searchParams } = new URL((await startOAuth(github))?.to ?? '')
  expect(pathname).toBe('/login/oauth/authorize')
  expect(Object.fromEntries(searchParams)).toMatchObject({
    client_id: 'an id',
    scope: 'user:email',
    redirect_uri: 'http://127.0.0.1:3000/api/auth/callback/github',
  })
})

it('takes the primary address, not the public one', async () => {
  expect(await signIn()).toEqual({ ok: true, value: { email: 'octocat@example.org', name: 'monalisa octocat' } })
})

it('takes the login of an account without a name', async () => {
  answers['/user'] = { ...user, name: null }
  expect(await signIn()).toMatchObject({ value: { name: 'octocat' } })
})

it('takes no address that is unverified, and no other in its place', async () => {
  answers['/user/emails'] = [other, { ...main, verified: false }]
  expect(await signIn()).toMatchObject({ failure: { code: 'unverified-address' } })
  answers['/user/emails'] = [other]
  expect(await signIn()).toMatchObject({ failure: { code: 'no-address' } })
})

it.each([
  [
    'a wrong client secret',
    '/login/oauth/access_token',
    {
      error: 'incorrect_client_credentials',
      error_description: 'The client_id and/or client_secret passed are incorrect.',
    },
    'The client_id and/or client_secret passed are incorrect.',
  ],
  ['a token that may not read addresses', '/user/emails', undefined, '401'],
])('logs %s', async (_what, path, answer, reason) => {
  answers[path] = answer
  expect(await signIn()).toBeNull()
  expect(warnings).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ provider: 'github', reason: expect.stringContaining(reason) }),
    expect.anything(),
  )
})
