import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { POST as askForNotes } from '#app/api/events/[slug]/notes-requests/route'
import { POST as askForLink } from '#app/api/events/[slug]/rsvps/link/route'
import { POST as askForMyLink } from '#app/api/events/[slug]/rsvps/my-link/route'
import { POST as rsvp } from '#app/api/events/[slug]/rsvps/route'
import { POST as confirmNotes } from '#app/api/notes-requests/[token]/route'
import { POST as confirmOffer } from '#app/api/offers/[token]/route'
import { POST as offer } from '#app/api/offers/route'
import { POST as report } from '#app/api/reports/route'
import { POST as confirmRsvp } from '#app/api/rsvps/[token]/route'
import { POST as confirmSignIn } from '#app/api/sign-in/link/route'
import { POST as signIn } from '#app/api/sign-in/route'
import { POST as confirmSubscription } from '#app/api/subscriptions/[token]/route'
import { POST as subscribe } from '#app/api/subscriptions/route'
import { requestSignInEmail } from '#components/board/seat/sign-in-requests.ts'
import { saveEmailsPerDay } from '#domains/site/emails-per-day'
import { maxUnconfirmedRequests, trapFieldName } from '#domains/site/rules-doubtful-forms'
import { createSite } from '#domains/site/store'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { makeOpenApiDocument } from '#lib/http/openapi/openapi'
import {
  asksForPress,
  hiddenFieldsIn,
  postForm,
  postFormAsPerson,
  postPageForm,
} from '#tests/integration/support/forms'
import { deliver, mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { checkedBy } from '#tests/site/openapi/check-answer'
import { aMember, anEvent, aPerson, day, hour } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'
import { fingerprint } from '#tests/support/database/dump'
import { type Document, operationsOf } from '#tests/support/network/openapi-document'

const local = env()
const email = 'ana@example.org'
const typed = { email, name: 'Ana', kind: 'volunteer', help: 'Tea' }
const trap = { [trapFieldName]: 'Cheap watches' }

beforeEach(() => setEnv({ ...local, mode: 'production' }))

afterEach(() => {
  setEnv(local)
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

async function allowOneUnconfirmed(): Promise<void> {
  await createSite(db(), { name: 'Systems Club', stage: 'ready' })
  await saveEmailsPerDay(db(), 10)
}

/** Leaves one email in the outbox. */
async function reachLimit(): Promise<void> {
  await allowOneUnconfirmed()
  await postPageForm(subscribe, { email: 'junk@example.org' })
}

const isNextFormDoubtful = async () => asksForPress(await postPageForm(subscribe, { email: 'next@example.org' }))
const atAnEvent = async () => ({ params: { slug: (await anEvent()).slug } })

describe.each(Object.entries({ rsvp, subscribe, signIn, offer, askForNotes, askForLink }))('%s', (_name, route) => {
  it('stores nothing with a filled trap, until one more press', async () => {
    const options = await atAnEvent()
    const before = await fingerprint(local.databaseUrl)

    const page = await (await postPageForm(route, { ...typed, ...trap }, options)).text()
    expect(page).toContain('<title>Nothing was sent yet')
    expect(page).toContain(`>${email}</bdi>`)
    expect(page.match(/<button/g)).toHaveLength(1)
    expect(await fingerprint(local.databaseUrl)).toEqual(before)

    expect((await postForm(route, hiddenFieldsIn(page), options)).status).toBe(303)
    expect(await outbox()).toMatchObject([{ recipient: email }])
  })

  it.each([
    ['JSON', { asJson: true }, 202],
    ['a program’s plain form', {}, 303],
  ])('takes %s over the limit only with the token of its refusal', async (_kind, encoding, accepted) => {
    await allowOneUnconfirmed()
    const options = { ...(await atAnEvent()), ...encoding }
    expect((await postForm(route, typed, options)).status).toBe(accepted)
    const before = await fingerprint(local.databaseUrl)

    const refused = await postForm(route, typed, options)
    expect(refused.status).toBe(429)
    const { code, pressToken } = await refused.json()
    expect(code).toBe('one-more-press')
    expect(await fingerprint(local.databaseUrl)).toEqual(before)

    expect((await postForm(route, { pressToken, ...typed }, options)).status).toBe(accepted)
    expect(await outbox()).toHaveLength(2)
  })

  it('refuses a program’s plain form with a filled trap', async () => {
    expect((await postForm(route, { ...typed, ...trap }, await atAnEvent())).status).toBe(429)
    expect(await outbox()).toEqual([])
  })
})

it('describes the refusal and its token in the document of the API', async () => {
  await reachLimit()
  const options = await atAnEvent()

  for (const route of [rsvp, subscribe, signIn, offer, askForNotes, askForLink, askForMyLink]) {
    const document = makeOpenApiDocument({ route: route.operation }) as Document
    const [operation] = operationsOf(document)
    if (!operation) throw new Error('The document is empty.')
    expect(operation.requestBody?.content['application/json']?.schema.properties).toHaveProperty('pressToken')

    const asJson = await postForm(route, typed, { ...options, asJson: true })
    for (const answer of [asJson, await postPageForm(route, typed, options)]) {
      const received = { status: answer.status, headers: Object.fromEntries(answer.headers), text: await answer.text() }
      expect([answer.status, checkedBy(document)(operation, received)], operation.path).toEqual([429, null])
    }
  }
})

it('refuses a known address as it does an unknown one', async () => {
  await reachLimit()
  await aPerson('Ana')
  const answerFor = async (email: string) => {
    const answer = await postForm(signIn, { email }, { asJson: true })
    const { pressToken, ...problem } = await answer.json()
    return { status: answer.status, headers: [...answer.headers], problem, length: pressToken.length }
  }

  expect(await answerFor(email)).toEqual(await answerFor('new@example.org'))
})

it('takes a token in JSON only for the same values, of any type, at the same path', async () => {
  await reachLimit()
  const [options, otherEvent] = [await atAnEvent(), await atAnEvent()]
  const send = (values: object, at = options) => postForm(rsvp, { ...typed, ...values }, { ...at, asJson: true })
  const { pressToken } = await (await send({ subscribe: false })).json()

  for (const change of [{ email: 'ben@example.org' }, { subscribe: true }, { pressToken: 'x' }, { pressToken: [1] }])
    expect((await send({ subscribe: false, pressToken, ...change })).status).toBe(429)
  expect((await send({ subscribe: false, pressToken }, otherEvent)).status).toBe(429)
  expect(await outbox()).toHaveLength(1)

  expect((await send({ subscribe: false, pressToken })).status).toBe(202)
})

it('signs in on a board with one press, also over the limit', async () => {
  await reachLimit()
  vi.stubGlobal('fetch', (_path: string, { body }: { body: string }) =>
    postForm(signIn, JSON.parse(body), { asJson: true }),
  )

  const sent = await requestSignInEmail(email, '/events')

  expect(sent).toEqual({ ok: true, request: (await db().signInRequest.findFirstOrThrow({ where: { email } })).id })
  expect(await outbox('sign-in')).toMatchObject([{ recipient: email }])
})

it.each([
  ['rsvp', rsvp, confirmRsvp],
  ['subscribe', subscribe, confirmSubscription],
  ['sign-in/link', signIn, confirmSignIn],
  ['offer', offer, confirmOffer],
  ['notes-request', askForNotes, confirmNotes],
] as const)('stops counting a request that is confirmed at /%s', async (part, ask, confirm) => {
  await allowOneUnconfirmed()
  await postPageForm(ask, { ...typed, email: 'Ana@Example.org' }, await atAnEvent())
  expect(await isNextFormDoubtful()).toBe(true)

  setEnv(local)
  await deliver()
  const token = tokenIn((await mailbox(email))[0], part)
  setEnv({ ...local, mode: 'production' })

  await postForm(confirm, { action: 'confirm', token, name: 'Ana' }, { params: { token } })
  expect(await isNextFormDoubtful()).toBe(false)
})

it('allows 25 unconfirmed requests, or a tenth of a day’s emails', () => {
  expect([null, 3000, 100, 95, 5].map(maxUnconfirmedRequests)).toEqual([25, 25, 10, 10, 1])
})

it('takes 25 of 40 forms that arrive together, and more a day later', async () => {
  await Promise.all(Array.from({ length: 40 }, (_, at) => postPageForm(subscribe, { email: `junk${at}@example.org` })))
  expect(await outbox()).toHaveLength(25)

  await db().rateLimit.updateMany({ data: { expire: { decrement: day - hour } } })
  expect(await isNextFormDoubtful()).toBe(true)
  await db().rateLimit.updateMany({ data: { expire: { decrement: hour } } })
  expect(await isNextFormDoubtful()).toBe(false)
})

it('counts a stranger’s sign-in on a site for members only, though no email leaves', async () => {
  await closeSite()
  await saveEmailsPerDay(db(), 10)
  await postPageForm(signIn, { email })
  await deliver()

  expect(await outbox()).toMatchObject([{ sentAt: null }])
  expect(await asksForPress(await postPageForm(signIn, { email }))).toBe(true)
})

it('counts no refused form, report or member’s own address, and nothing in local mode', async () => {
  await allowOneUnconfirmed()
  const [cookie = ''] = (await sessionCookie((await aMember('Ana')).sessionId)).split(';')

  await postPageForm(rsvp, typed, { params: { slug: 'missing' } })
  await postPageForm(report, { what: 'Someone shouted.' })
  await postPageForm(offer, typed, { cookie })
  setEnv(local)
  expect([await isNextFormDoubtful(), await isNextFormDoubtful()]).toEqual([false, false])

  setEnv({ ...local, mode: 'production' })
  expect([await isNextFormDoubtful(), await isNextFormDoubtful()]).toEqual([false, true])
  expect((await postPageForm(report, { what: 'Someone shouted.' })).status).toBe(303)
  expect((await postForm(report, { what: 'Someone shouted.' }, { asJson: true })).status).toBe(202)
  expect((await postForm(signIn, { email }, { cookie, asJson: true })).status).toBe(202)
  expect(await asksForPress(await postPageForm(askForMyLink, {}, await atAnEvent()))).toBe(true)
})

it.each([{ email: 'ana' }, { plusOnes: '1' }])('shows the mistake in %o before it asks for a press', async (wrong) => {
  const answer = await postPageForm(rsvp, { ...typed, ...trap, ...wrong }, await atAnEvent())
  expect(answer.headers.get('location')).toContain('?draft=')
})

it('asks again if the token has expired, or is for other values or another form', async () => {
  await reachLimit()
  const fields = hiddenFieldsIn(await (await postPageForm(subscribe, { email })).text())
  expect((await postForm(subscribe, { ...fields, email: 'ben@example.org' })).status).toBe(429)
  expect((await postForm(subscribe, { ...fields, pressToken: 'x' })).status).toBe(429)
  expect((await postForm(signIn, fields)).status).toBe(429)

  vi.setSystemTime(Date.now() + hour)
  expect((await postForm(subscribe, fields)).status).toBe(429)
  expect(await outbox()).toHaveLength(1)

  await postFormAsPerson(subscribe, fields)
  expect(await outbox()).toMatchObject([{}, { recipient: email }])
})

it('keeps the lines and signs of a report, whose page sets no cookie', async () => {
  const what = 'He said "<b>go</b>" &amp; left.\n\nThat\'s all.'
  const answer = await postPageForm(report, { what, ...trap })
  expect(answer.headers.getSetCookie()).toEqual([])
  expect(await db().report.count()).toBe(0)

  await postForm(report, hiddenFieldsIn(await answer.text()))
  expect(await db().report.findMany()).toMatchObject([{ what }])
})
