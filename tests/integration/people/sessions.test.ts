import { expect, it } from 'vitest'
import { getSessions } from '#domains/people/account/queries'
import { endOtherSessions, endSession, requestSignIn, signInByCode } from '#domains/people/commands'
import { createSession } from '#domains/people/person/store'
import { visitor } from '#lib/auth/actor'
import { actorOfCookieHeader, sessionCookie } from '#lib/auth/session'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, run, aMember as someMember, watch } from '#tests/integration/support/board'
import { codeIn, deliver, mailbox } from '#tests/integration/support/mails'
import { waitingForLocks } from '#tests/integration/support/statements'
import { aMember, aPerson, codeOf, fromNow, valued } from '#tests/support/community/factories'

const firefox = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0'
const alsoAt = (personId: string) => transaction((tx) => createSession(tx, personId, firefox, new Date()))

it('lists the actor’s current sessions and marks this one', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const phone = await alsoAt(ana.id)
  await alsoAt(bo.id)
  const gone = await alsoAt(ana.id)
  await db().session.update({ where: { id: gone }, data: { expiresAt: fromNow(-1000) } })
  const sessions = await getSessions(ana)
  expect(sessions).toHaveLength(2)
  expect(sessions.find(({ id }) => id === phone)).toMatchObject({ device: 'Firefox on Linux', current: false })
  expect(sessions.find(({ id }) => id === ana.sessionId)).toMatchObject({ current: true })
  expect(await getSessions(visitor)).toEqual([])
})

it('ends one of the actor’s sessions, idempotently, and no one else’s', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const phone = await alsoAt(ana.id)
  valued(await endSession(bo, phone))
  valued(await endSession(ana, newId()))
  expect(await db().session.count()).toBe(3)
  for (let round = 0; round < 2; round++) valued(await endSession(ana, phone))
  expect((await getSessions(ana)).map(({ id }) => id)).toEqual([ana.sessionId])
  expect(codeOf(await endSession(visitor, ana.sessionId))).toBe('sign-in-first')
})

it('ends all other sessions', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (let count = 0; count < 3; count++) await alsoAt(ana.id)
  valued(await endOtherSessions(ana))
  expect((await db().session.findMany()).map(({ id }) => id).sort()).toEqual([ana.sessionId, bo.sessionId].sort())
  expect(codeOf(await endOtherSessions(visitor))).toBe('sign-in-first')
})

it('closes the streams of the ended session only', async () => {
  const boardId = await aBoard()
  const { personId, claim } = await someMember('Ana')
  const phone = { sessionId: await alsoAt(personId), guest: null }
  valued(await run(claim, boardId, { type: 'propose', title: 'Tea' }))
  const [here, there] = [await watch(claim, boardId), await watch(phone, boardId)]
  const actor = await actorOfCookieHeader((await sessionCookie(claim.sessionId ?? '')).split(';')[0] ?? '')
  valued(await endSession(actor, phone.sessionId))
  await there.until(({ event, data }) => event === 'bye' && data.reason === 'signed-out')
  valued(await run(claim, boardId, { type: 'propose', title: 'Milk' }))
  await here.until(({ event }) => event === 'patch')
  here.close()
})

it('updates the last use of a session once an hour', async () => {
  const ana = await aMember('Ana')
  const cookie = (await sessionCookie(ana.sessionId)).split(';')[0] ?? ''
  const seenAt = async () => (await db().session.findUniqueOrThrow({ where: { id: ana.sessionId } })).seenAt.getTime()
  const before = await seenAt()
  await actorOfCookieHeader(cookie)
  expect(await seenAt()).toBe(before)
  const longAgo = fromNow(-2 * 3_600_000)
  await db().session.update({ where: { id: ana.sessionId }, data: { seenAt: longAgo } })
  await actorOfCookieHeader(cookie)
  expect(await seenAt()).toBeGreaterThanOrEqual(before)
})

it('asks for a name if the person is deleted while they sign in', async () => {
  const { id } = await aPerson('Ana')
  const { requestId: request } = valued(await requestSignIn({ email: 'ana@example.org' }, 'a browser'))
  await deliver()
  const code = codeIn((await mailbox('ana@example.org'))[0])
  const byCode = (name?: string) => signInByCode({ request, code, name }, 'a browser', 'a test')
  let signingIn: ReturnType<typeof signInByCode> | undefined
  await transaction(async (tx) => {
    await tx.person.delete({ where: { id } })
    signingIn = byCode()
    await expect.poll(waitingForLocks).toBe(1)
  })
  expect(await signingIn).toMatchObject({ failure: { code: 'name-needed' } })
  expect(await db().person.count()).toBe(0)
  valued(await byCode('Ana'))
  expect(await db().person.findMany()).toMatchObject([{ name: 'Ana' }])
})
