import { ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import { POST as codeRoute } from '#app/api/sign-in/code/route'
import { POST as linkRoute } from '#app/api/sign-in/link/route'
import { enqueueMail } from '#domains/mail/outbox'
import { requestSignIn } from '#domains/people/commands'
import { getPersonBySignInLink } from '#domains/people/queries'
import { db } from '#lib/db/client'
import { identifyBrowser } from '#lib/http/browser-identity'
import { readDraft } from '#lib/http/form-drafts'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { codeIn, deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { anEvent, aPerson, valued } from '#tests/support/community/factories'

const email = 'ana@example.org'
const site = 'http://127.0.0.1:3000'
const browser = identifyBrowser(null)

async function askForEmail(to = '/events') {
  const { requestId: request } = valued(await requestSignIn({ email, to }, browser.hash))
  await deliver()

  const [mail] = await mailbox(email)
  return { request, code: codeIn(mail), token: tokenIn(mail, 'sign-in/link'), text: mail?.text ?? '' }
}

function post(route: typeof codeRoute, type: string, body: string): Promise<Response> {
  const headers = { 'content-type': type, cookie: browser.cookie?.split(';')[0] ?? '' }
  const request = new Request(site + route.operation?.path, { method: 'POST', headers, body })
  const context = { response: new ServerResponse(request as never), address: '127.0.0.1', loopback: true, nonce: '' }

  return withRequestContext(context, () => route(request, { params: Promise.resolve({}) }))
}

/** Returns the page that the form leads to, and the error on it. */
async function sendForm(route: typeof codeRoute, values: Record<string, string>) {
  const answer = await post(route, 'application/x-www-form-urlencoded', String(new URLSearchParams(values)))
  const { pathname, searchParams } = new URL(answer.headers.get('location') ?? '', site)

  const form = route === codeRoute ? 'sign-in-code' : 'sign-in-link'
  const draft = await readDraft(browser.hash, form, searchParams.get('draft') ?? undefined)
  return { path: pathname, error: draft?.failure?.code, kept: draft?.values }
}

async function sendJson(route: typeof codeRoute, values: object): Promise<string> {
  const answer = await post(route, 'application/json', JSON.stringify(values))
  return answer.ok ? 'ok' : (await answer.json()).code
}

const anAccount = (name: string) => db().person.create({ data: { id: newId(), email, name } })
const imported = () => ({ id: newId(), email, name: 'Ana Lim', source: 'import', importedFrom: 'Our old page' })
const aSubscription = () =>
  db().subscription.create({ data: { ...imported(), askedAt: new Date(), confirmedAt: new Date() } })
const anRsvpRequest = async () =>
  db().rsvpRequest.create({ data: { id: newId(), eventId: (await anEvent()).id, email, name: 'Ana Lim' } })

async function anAskedGuest(): Promise<void> {
  const { id } = await anRsvpRequest()
  await enqueueMail(db(), {
    kind: 'guest-asked',
    to: email,
    payload: { requestId: id, source: 'Our old page', message: '' },
  })
  await deliver()
}

type Case = [who: string, prepare: () => Promise<unknown>]

const withoutName: Case[] = [
  ['a newcomer', async () => null],
  ['an account without a name', () => anAccount('')],
  ['someone whose name a visitor typed into an RSVP', anRsvpRequest],
]
const withName: Case[] = [
  ['a member', () => anAccount('Ana Lim')],
  ['a subscriber', aSubscription],
  ['a subscriber whose account has no name', () => Promise.all([aSubscription(), anAccount('')])],
  ['someone who was asked to subscribe', () => db().subscriptionRequest.create({ data: imported() })],
  ['someone who was asked to come', anAskedGuest],
]

it.each(withoutName)('leads %s from the code to the link’s page, which works once', async (_who, prepare) => {
  await prepare()
  const { request, code, token } = await askForEmail()

  expect(await sendForm(codeRoute, { request, code })).toEqual({ path: `/sign-in/link/${token}` })
  expect(await getPersonBySignInLink(token)).toEqual({ email, name: null })
  expect(await sendForm(linkRoute, { token, name: ' ' })).toMatchObject({ error: 'name-needed' })
  expect(await db().session.count()).toBe(0)

  expect(await sendForm(linkRoute, { token, name: 'Ana' })).toEqual({ path: '/events' })
  expect(await db().person.findUnique({ where: { email } })).toMatchObject({ name: 'Ana' })

  expect(await sendForm(linkRoute, { token })).toMatchObject({ error: 'sign-in-ended' })
  expect(await sendForm(codeRoute, { request, code })).toMatchObject({ error: 'sign-in-ended' })
})

it.each(withName)('doesn’t ask %s for a name', async (_who, prepare) => {
  await prepare()
  const { request, code, token } = await askForEmail()

  expect(await getPersonBySignInLink(token)).toEqual({ email, name: 'Ana Lim' })
  expect(await sendForm(codeRoute, { request, code })).toEqual({ path: '/events' })
  expect(await db().person.findUnique({ where: { email } })).toMatchObject({ name: 'Ana Lim' })
})

it.each([...withoutName, ...withName])('gives %s the same five tries, and stores no code', async (_who, prepare) => {
  await prepare()
  const { request, code } = await askForEmail()
  const wrong = code === '000000' ? '000001' : '000000'
  const page = { path: '/sign-in/code', kept: { request } }

  for (const error of [...Array(4).fill('wrong-code'), 'sign-in-ended'])
    expect(await sendForm(codeRoute, { request, code: wrong })).toEqual({ ...page, error })

  expect(await sendForm(codeRoute, { request, code })).toEqual({ ...page, error: 'sign-in-ended' })
})

it('returns a newcomer to the latest page, also with the code of an earlier email', async () => {
  const { code, token } = await askForEmail('/notes')
  const { request } = await askForEmail('/about')

  expect(await sendForm(codeRoute, { request, code })).toEqual({ path: `/sign-in/link/${token}` })
  expect(await sendForm(linkRoute, { token, name: 'Ana' })).toEqual({ path: '/about' })
})

it('refuses a blocked account before asking for its name', async () => {
  const { request, code } = await askForEmail()
  await db().person.create({ data: { id: newId(), email, name: '', removedAt: new Date() } })

  expect(await sendForm(codeRoute, { request, code })).toMatchObject({ error: 'removed' })
})

it.each([
  ['code', codeRoute],
  ['link', linkRoute],
])('needs a name in JSON with a %s for a new account, and for one without a name', async (_what, route) => {
  const attempt = await askForEmail()
  expect(await sendJson(route, attempt)).toBe('name-needed')

  await anAccount('')
  expect(await sendJson(route, attempt)).toBe('name-needed')
  expect(await sendJson(route, { ...attempt, name: 'Ana', requireName: true })).toBe('ok')
  expect(await db().person.findMany()).toMatchObject([{ name: 'Ana' }])
})

it('prefers a typed name to an imported one', async () => {
  await aSubscription()

  expect(await sendJson(codeRoute, { ...(await askForEmail()), name: 'Annie' })).toBe('ok')
  expect(await db().person.findMany()).toMatchObject([{ name: 'Annie' }])
})

it('never renames a member', async () => {
  await Promise.all([aPerson('Ana'), aSubscription()])

  expect(await sendJson(codeRoute, { ...(await askForEmail()), name: 'Annie' })).toBe('ok')
  expect(await db().person.findMany()).toMatchObject([{ name: 'Ana' }])
})

it('puts the code before the link in the email, and names no device', async () => {
  const { code, token, text } = await askForEmail()

  expect(text.indexOf(code)).toBeLessThan(text.indexOf(token))
  expect(text).not.toContain('device')
})
