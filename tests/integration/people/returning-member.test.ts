import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { createSession, deleteSessions, setPersonRole } from '#domains/people/person/store'
import { visitor } from '#lib/auth/actor'
import { actorOfCookieHeader, renewedSessionCookie, sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

async function signedIn(role: 'member' | 'organizer' = 'member') {
  const member = await aMember('Ana', role)
  const sessionId = await createSession(db(), member.id, '', new Date())
  return { ...member, sessionId, cookie: (await sessionCookie(sessionId)).split(';')[0] ?? '' }
}

it.each([
  ['member', 90],
  ['organizer', 30],
] as const)('keeps a %s signed in for %i days from the last visit', async (role, days) => {
  let { cookie } = await signedIn(role)
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const kinds = []
  for (const pause of [days - 1, days - 1, days + 1]) {
    vi.setSystemTime(Date.now() + pause * day)
    kinds.push((await actorOfCookieHeader(cookie)).kind)
    cookie = (await renewedSessionCookie(cookie))?.split(';')[0] ?? cookie
  }
  expect(kinds).toEqual(['member', 'member', 'visitor'])
})

it('shortens the sessions of a new organizer', async () => {
  const { id, sessionId } = await signedIn()
  await setPersonRole(db(), id, 'organizer')
  const { seenAt, expiresAt } = await db().session.findUniqueOrThrow({ where: { id: sessionId } })
  expect(+expiresAt - +seenAt).toBe(30 * day)
})

describe('without the old mailbox', () => {
  const wish = { email: 'new@example.org', oldIsGone: true }

  async function answer(email: string, action: 'confirm' | 'refuse') {
    await deliver()
    const token = /\/address\/([\w.-]+)/.exec((await mailbox(email))[0]?.text ?? '')?.[1] ?? ''
    valued(await confirmOrRefuseEmailChange({ token, action }))
  }

  async function addressAfter(ms: number) {
    await runDueJobs(fromNow(ms))
    return (await db().person.findFirstOrThrow()).email
  }

  it('the address changes three days after the new one confirms', async () => {
    const ana = await signedIn()
    valued(await requestAddressChange(ana, wish))
    expect(await addressAfter(4 * day)).toBe(ana.email)
    await answer(wish.email, 'confirm')
    expect([await addressAfter(3 * day - hour), await addressAfter(3 * day + hour)]).toEqual([ana.email, wish.email])
    expect((await mailbox(wish.email))[0]?.subject).toMatch(/^Your email address has changed/)
  })

  it.each(['objects', 'signs out everywhere'])('nothing changes if the owner %s', async (how) => {
    const ana = await signedIn()
    valued(await requestAddressChange(ana, wish))
    await answer(wish.email, 'confirm')
    await (how === 'objects' ? answer(ana.email, 'refuse') : deleteSessions(db(), ana.id))
    expect([await addressAfter(4 * day), await actorOfCookieHeader(ana.cookie)]).toEqual([ana.email, visitor])
  })

  it('a request is refused if the hourly limit keeps the old address from being told', async () => {
    const ana = await signedIn()
    for (const email of ['a@example.org', 'b@example.org', 'c@example.org'])
      valued(await requestAddressChange(ana, { email }))
    expect(codeOf(await requestAddressChange(ana, wish))).toBe('too-many')
  })

  it('an RSVP link is enough only if it created the account', async () => {
    const ana = await signedIn()
    await db().session.updateMany({ data: { bySignIn: false } })
    valued(await requestAddressChange(ana, wish))
    await db().person.updateMany({ data: { createdAt: fromNow(-day) } })
    expect(codeOf(await requestAddressChange(ana, wish))).toBe('old-mailbox-needed')
  })

  it('an organizer is refused', async () => {
    expect(codeOf(await requestAddressChange(await signedIn('organizer'), wish))).toBe('old-mailbox-needed')
  })
})
