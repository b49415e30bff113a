import { expect, it } from 'vitest'
import { requestSignIn, signInByCode, signInByLink, signOut, signOutEverywhere } from '#domains/people/commands'
import { makeOrganizer } from '#domains/people/manage/commands-make-organizer'
import { signInTokenScope } from '#domains/people/person/rules'
import { getPersonBySignInLink, getSignInRequest } from '#domains/people/queries'
import { visitor } from '#lib/auth/actor'
import { actorOfCookieHeader, sessionCookie } from '#lib/auth/session'
import { hasSignedInBefore, knownBrowserCookie } from '#lib/auth/signed-in-before-cookie'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { codeIn, deliver, mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, aPerson, codeOf, fromNow, linkOf, valued } from '#tests/support/community/factories'

const ana = 'ana@example.org'
const laptop = 'the laptop'
const wrong = (code: string) => (code === '000000' ? '000001' : '000000')

/** Requests a sign-in email and reads it. */
async function asks(email = ana, browser = laptop, to?: string) {
  const { requestId } = valued(await requestSignIn({ email, to }, browser))
  await deliver()
  const [mail] = await mailbox(email)
  return { requestId, code: codeIn(mail), token: tokenIn(mail, 'sign-in/link') }
}

const byCode = (request: string, code: string, browser = laptop, name?: string) =>
  signInByCode({ request, code, name }, browser, 'a test')
const byLink = (token: string, name?: string) => signInByLink({ token, name }, 'a test')
const cookieOf = async (sessionId: string) => (await sessionCookie(sessionId)).split(';')[0] ?? ''

it('signs in by the code in the browser that asked, and returns to the page before', async () => {
  await aPerson('Ana')
  const { requestId, code } = await asks(ana, laptop, '/events')
  const done = valued(await byCode(requestId, `${code.slice(0, 3)} ${code.slice(3)}`))
  expect(done.to).toBe('/events')
  expect(await actorOfCookieHeader(await cookieOf(done.sessionId))).toMatchObject({ kind: 'member', email: ana })
  expect(codeOf(await byCode(requestId, code))).toBe('sign-in-ended')
})

it('signs in by the link once, in any browser; opening it does nothing', async () => {
  await aPerson('Ana')
  const { token } = await asks()
  for (let look = 0; look < 3; look++) expect(await getPersonBySignInLink(token)).toEqual({ email: ana, name: 'Ana' })
  valued(await byLink(token))
  expect(codeOf(await byLink(token))).toBe('sign-in-ended')
  expect(await getPersonBySignInLink(token)).toBeNull()
  expect(await db().session.count()).toBe(1)
})

it('makes one session if link and code are used at once', async () => {
  await aPerson('Ana')
  const { requestId, code, token } = await asks()
  const done = await Promise.all([byLink(token), byCode(requestId, code), byLink(token), byCode(requestId, code)])
  expect(done.map(codeOf).sort()).toEqual(['ok', 'sign-in-ended', 'sign-in-ended', 'sign-in-ended'])
  expect(await db().session.count()).toBe(1)
})

it('ends after five wrong codes, even if they come at once', async () => {
  await aPerson('Ana')
  const one = await asks()
  const codes = []
  for (let attempt = 0; attempt < 5; attempt++) codes.push(codeOf(await byCode(one.requestId, wrong(one.code))))
  expect(codes).toEqual([...Array(4).fill('wrong-code'), 'sign-in-ended'])
  expect(codeOf(await byCode(one.requestId, one.code))).toBe('sign-in-ended')
  expect(codeOf(await byLink(one.token))).toBe('sign-in-ended')

  const two = await asks()
  await Promise.all(Array.from({ length: 9 }, () => byCode(two.requestId, wrong(two.code))))
  expect(await db().signInRequest.findUnique({ where: { id: two.requestId } })).toMatchObject({ tries: 5 })
})

it('refuses the code in another browser, without counting it as wrong', async () => {
  await aPerson('Ana')
  const { requestId, code } = await asks()
  expect(codeOf(await byCode(requestId, code, 'the phone'))).toBe('sign-in-ended')
  expect(await getSignInRequest(requestId, 'the phone')).toBeNull()
  expect(await getSignInRequest(requestId, laptop)).toEqual({ email: ana })
  valued(await byCode(requestId, code))
})

it('keeps the first link working after a second request', async () => {
  await aPerson('Ana')
  const [first, second] = [await asks(), await asks()]
  valued(await byLink(first.token))
  valued(await byLink(second.token))
})

it('takes the code of either email on the page of either request, once', async () => {
  await aPerson('Ana')
  const [first, second] = [await asks(), await asks(ana, laptop, '/events')]
  expect(valued(await byCode(second.requestId, first.code)).to).toBe('/events')
  expect(codeOf(await byCode(second.requestId, first.code))).toBe('wrong-code')
  valued(await byCode(first.requestId, second.code))
})

it('compares each code with at most five guesses, however often one asks', async () => {
  await aPerson('Ana')
  const first = await asks()
  for (let attempt = 0; attempt < 3; attempt++) await byCode(first.requestId, 'wrong')
  const second = await asks()
  await Promise.all([byCode(first.requestId, 'wrong'), byCode(second.requestId, 'wrong')])
  expect(codeOf(await byCode(second.requestId, first.code))).toBe('wrong-code')
  expect(await db().signInRequest.findMany({ orderBy: { tries: 'asc' } })).toMatchObject([{ tries: 3 }, { tries: 5 }])
  valued(await byCode(second.requestId, second.code))
})

it('takes no code that was sent for another browser or address', async () => {
  const [phone, bo, own] = [await asks(ana, 'the phone'), await asks('bo@example.org'), await asks()]
  for (const { code } of [phone, bo]) expect(codeOf(await byCode(own.requestId, code))).toBe('wrong-code')
})

it('works for ten minutes', async () => {
  await aPerson('Ana')
  const { requestId, code, token } = await asks()
  await db().signInRequest.update({ where: { id: requestId }, data: { expiresAt: fromNow(-1) } })
  expect(codeOf(await byCode(requestId, code))).toBe('sign-in-ended')
  expect(codeOf(await byLink(token))).toBe('sign-in-ended')
})

it('refuses a token for another purpose or address', async () => {
  const event = await anEvent()
  const { requestId, token } = await asks()
  const expiresAt = fromNow(60_000)
  const forged = [
    linkOf(event, requestId, ana),
    makeToken(requestId, expiresAt, { purpose: 'rsvp', subject: ana, generation: 0 }),
    makeToken(requestId, expiresAt, signInTokenScope({ email: 'bo@example.org' })),
    token.slice(0, -2),
  ]
  for (const one of forged) expect(codeOf(await byLink(one, 'Ana'))).toBe('sign-in-ended')
})

it('refuses codes that were never sent: more requests past the limit allow no more guesses', async () => {
  await aPerson('Ana')
  const asked = []
  for (let round = 0; round < 6; round++) asked.push(valued(await requestSignIn({ email: ana }, `browser ${round}`)))
  const sent = new Set(
    (await outbox('sign-in')).filter((mail) => !mail.droppedAt).map((mail) => JSON.stringify(mail.payload)),
  )
  expect(sent.size).toBe(3)
  const { signInCodeFor: codeFor } = await import('#lib/auth/sign-in-code')
  for (const [round, { requestId }] of asked.entries()) {
    const browser = `browser ${round}`
    expect(await getSignInRequest(requestId, browser)).toEqual({ email: ana })
    const expected = sent.has(JSON.stringify({ requestId })) ? 'ok' : 'wrong-code'
    expect(codeOf(await byCode(requestId, codeFor(requestId), browser))).toBe(expected)
  }
})

it('asks a new person for a name, and code and link still work', async () => {
  const { requestId, code, token } = await asks()
  expect(codeOf(await byCode(requestId, code))).toBe('name-needed')
  expect(codeOf(await byLink(token))).toBe('name-needed')
  expect(await db().person.count()).toBe(0)
  valued(await byCode(requestId, code, laptop, 'Ana'))
  expect(await db().person.findMany()).toMatchObject([{ name: 'Ana', email: ana, role: 'member' }])
})

it('lets thirty people sign in at once', async () => {
  const asked = []
  for (let index = 0; index < 30; index++) {
    await aPerson(`P${index}`)
    asked.push(await asks(`p${index}@example.org`, `browser ${index}`))
  }
  const done = await Promise.all(asked.map(({ token }) => byLink(token)))
  expect(done.map(codeOf)).toEqual(Array(30).fill('ok'))
}, 60_000)

it('ends one session or all of them, at once', async () => {
  const mia = await aMember('Mia')
  const { token } = await asks(mia.email)
  const other = valued(await byLink(token)).sessionId
  const [here, there] = [await cookieOf(mia.sessionId), await cookieOf(other)]
  expect(await actorOfCookieHeader(here)).toMatchObject({ id: mia.id })
  valued(await signOut(mia))
  expect(await actorOfCookieHeader(here)).toEqual(visitor)
  expect(await actorOfCookieHeader(there)).toMatchObject({ id: mia.id, sessionId: other })
  valued(await signOutEverywhere({ ...mia, sessionId: other }))
  expect(await actorOfCookieHeader(there)).toEqual(visitor)
  expect(codeOf(await signOut(visitor))).toBe('sign-in-first')
})

it('refuses a removed person, also in a session that was open', async () => {
  const mia = await aMember('Mia')
  const { token, requestId, code } = await asks(mia.email)
  await db().person.update({ where: { id: mia.id }, data: { removedAt: new Date() } })
  expect(await actorOfCookieHeader(await cookieOf(mia.sessionId))).toEqual(visitor)
  expect(codeOf(await byLink(token))).toBe('removed')
  expect(codeOf(await byCode(requestId, code))).toBe('removed')
})

it('reads the current role at each request, and refuses expired and forged sessions', async () => {
  const mia = await aMember('Mia')
  const cookie = await cookieOf(mia.sessionId)
  await db().person.update({ where: { id: mia.id }, data: { role: 'organizer' } })
  expect(await actorOfCookieHeader(cookie)).toMatchObject({ role: 'organizer' })
  expect(await actorOfCookieHeader(cookie.replace('session=', 'session=x'))).toEqual(visitor)
  expect(await actorOfCookieHeader(null)).toEqual(visitor)
  await db().session.updateMany({ data: { expiresAt: fromNow(-1) } })
  expect(await actorOfCookieHeader(cookie)).toEqual(visitor)
})

it('sends the same email and answer to known and unknown addresses', async () => {
  await aPerson('Ana')
  const [known, unknown] = [
    await requestSignIn({ email: ana }, laptop),
    await requestSignIn({ email: 'nobody@example.org' }, laptop),
  ]
  expect([known.ok, unknown.ok]).toEqual([true, true])
  await deliver()
  const [toKnown, toUnknown] = [(await mailbox(ana))[0], (await mailbox('nobody@example.org'))[0]]
  const plain = (text = '') => text.replace(/\d{6}/g, '#').replace(/link\/\S+/g, 'link')
  expect(plain(toKnown?.text)).toBe(plain(toUnknown?.text))
})

it('keeps the last sent email valid when more are requested past the limit', async () => {
  await aPerson('Ana')
  for (let asked = 0; asked < 2; asked++) await asks()
  const third = await asks()
  const { requestId } = valued(await requestSignIn({ email: ana }, laptop))
  expect(requestId).toBe(third.requestId)
  expect(valued(await byCode(requestId, third.code)).to).toBe('/')
})

it('normalizes the address given to the organizer command', async () => {
  expect(valued(await makeOrganizer(' Ana@Example.ORG '))).toMatchObject({ email: ana })
  expect(codeOf(await makeOrganizer('nobody'))).toBe('invalid')
  const { requestId, code } = await asks()
  const { sessionId } = valued(await byCode(requestId, code))
  expect(await actorOfCookieHeader(await cookieOf(sessionId))).toMatchObject({ role: 'organizer', email: ana })
  expect(await db().person.count()).toBe(1)
})

it('has a separate limit for a known browser, so that no stranger can lock a member out', async () => {
  await aPerson('Ana')
  for (let ask = 0; ask < 4; ask++) valued(await requestSignIn({ email: ana }, `a stranger's ${ask}`))
  expect((await outbox('sign-in')).filter(({ droppedAt }) => droppedAt === null)).toHaveLength(3)
  const cookie = knownBrowserCookie(ana).split(';')[0] ?? ''
  expect([
    hasSignedInBefore(cookie, ana),
    hasSignedInBefore(cookie, 'bo@example.org'),
    hasSignedInBefore(null, ana),
  ]).toEqual([true, false, false])
  const { requestId } = valued(await requestSignIn({ email: ana }, laptop, hasSignedInBefore(cookie, ana)))
  await deliver()
  const [mail] = await mailbox(ana)
  valued(await byCode(requestId, codeIn(mail)))
})

it('counts expired emails toward the limit: a slow queue allows no more codes', async () => {
  for (let asked = 0; asked < 3; asked++) valued(await requestSignIn({ email: ana }, laptop))
  await db().signInRequest.updateMany({ data: { expiresAt: fromNow(-1) } })
  await deliver()
  valued(await requestSignIn({ email: ana }, laptop))
  await deliver()
  expect(await mailbox(ana)).toEqual([])
})
