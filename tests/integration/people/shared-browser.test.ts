import type { ServerResponse } from 'node:http'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { leaveEverywhere } from '#app/(account)/settings/actions'
import { deleteMe } from '#app/(account)/settings/delete/actions'
import { POST as leaveRoute } from '#app/api/boards/[boardId]/leave/route'
import { POST as participantsRoute } from '#app/api/boards/[boardId]/participants/route'
import { GET as boardRoute } from '#app/api/boards/[boardId]/route'
import { POST as forgetRoute } from '#app/api/events/[slug]/rsvps/forget/route'
import { POST as joinRoute } from '#app/api/join/[token]/route'
import { POST as signOutRoute } from '#app/api/sign-out/route'
import { GET as seatRoute } from '#app/seat/[token]/route'
import { readClaim } from '#domains/board/context/guest-cookie'
import { getGuestNameToMerge, getSeatOnBoard } from '#domains/board/queries'
import { invitationToken } from '#domains/events/invitations/mail'
import { seatPathOf } from '#domains/events/meeting-links/meeting-links'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { getRememberedSeat } from '#domains/events/rsvp/remembered-seat'
import { getOwnData } from '#domains/privacy/queries'
import { visitor } from '#lib/auth/actor'
import { cookieName } from '#lib/auth/cookies'
import { actorOfCookieHeader, sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { identifyBrowser } from '#lib/http/browser-identity'
import { makeInvitationCookie } from '#lib/http/invitation-cookie'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { accepted, run, watch } from '#tests/integration/support/board'
import { timesIn } from '#tests/integration/support/invited-people'
import { aMember, anEvent, day, fromNow, hour, valued } from '#tests/support/community/factories'

// Several people use one browser, one after the other.

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

const jar = vi.hoisted(() => new Map<string, string>())
const cookies = () => [...jar].map((pair) => pair.join('=')).join('; ')

vi.mock('next/headers', () => ({
  headers: async () => new Headers({ cookie: cookies() }),
  cookies: async () => ({ toString: cookies, delete: ({ name }: { name: string }) => jar.delete(name) }),
}))

function keep(line: string): void {
  const [name = '', value = ''] = line.split(/[=;]/)
  if (/Max-Age=(?:0|-)/.test(line)) jar.delete(name)
  else jar.set(name, value)
}

type Route<Params> = (request: Request, context: { params: Promise<Params> }) => Promise<Response>

/** Sends a GET request, or with a body a POST request. */
async function send<Params>(
  route: Route<Params>,
  params: Params,
  body?: object,
  status?: number,
  query = '',
): Promise<Response> {
  const headers = { cookie: cookies(), 'content-type': 'application/json' }
  const request = new Request(env().siteUrl + query, {
    headers,
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  })
  const context = { response: { headersSent: true } as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }

  const response = await withRequestContext(context, () => route(request, { params: Promise.resolve(params) }))
  if (status) expect(response.status).toBe(status)
  else expect(response.status).toBeLessThan(400)
  response.headers.getSetCookie().forEach(keep)
  return response
}

/** A running call, and a browser that is empty but for its colors. */
async function aCall() {
  jar.clear()
  jar.set(cookieName('theme'), 'dark')
  const times = { startsAt: fromNow(-60_000), endsAt: fromNow(hour) }
  const event = await anEvent({ mode: 'online', joinUrl: 'https://meet.example.org/room', ...times })
  const boardId = event.id

  async function seated(name: string) {
    const member = await aMember(name)
    valued(await rsvpAsMember(member, boardId))
    const rsvp = await db().rsvp.findFirstOrThrow({ where: { personId: member.id }, include: { event: true } })
    return { member, token: seatPathOf(rsvp).replace('/seat/', '') }
  }

  const claim = () => readClaim(cookies(), boardId)
  const join = (fields: object) => send(participantsRoute, { boardId }, { id: newId(), name: 'Nora', ...fields })
  const me = async () => (await (await send(boardRoute, { boardId })).json()).me
  return { event, boardId, ana: await seated('Ana'), ben: await seated('Ben'), claim, join, me }
}

type Call = Awaited<ReturnType<typeof aCall>>

/** Leaves a guest, a seat and an invitation at the call and at another event. */
async function fillBrowser({ event, ana, join }: Call): Promise<void> {
  const other = await anEvent()
  keep(identifyBrowser(null).cookie ?? '')
  await join({})
  await send(seatRoute, { token: ana.token })
  await send(participantsRoute, { boardId: other.id }, { id: newId(), name: 'Nora' })

  for (const one of [event, other]) keep(makeInvitationCookie(one, 'a-token'))
  jar.set(cookieName(`rsvp-${other.id}`), 'a-seat')
}

const redirects = (action: Promise<unknown>) => expect(action).rejects.toThrow('NEXT_REDIRECT')

function formWith(email: string): FormData {
  const form = new FormData()
  form.set('email', email)
  return form
}

const waysOut: Record<string, (call: Call) => Promise<unknown>> = {
  'Sign out': () => send(signOutRoute, {}, {}),
  'signing out of all devices': () => redirects(leaveEverywhere()),
  'deleting the account': ({ ben }) => redirects(deleteMe({ values: {} } as never, formWith(ben.member.email))),
  '“Not you?”': ({ event }) => send(forgetRoute, { slug: event.slug }, {}),
  '“I’m someone else” on a board': ({ boardId }) => send(leaveRoute, { boardId }, {}),
}

it.each(Object.keys(waysOut))('%s ends the session, and forgets everyone at all events', async (way) => {
  const call = await aCall()
  await fillBrowser(call)
  keep(await sessionCookie(call.ben.member.sessionId))
  const copied = cookies()

  await waysOut[way]?.(call)
  expect([...jar.keys()]).toEqual([cookieName('theme')])
  expect(await actorOfCookieHeader(copied)).toMatchObject({ kind: 'visitor' })
})

it('refuses “Not you?” at a draft, as if it didn’t exist', async () => {
  await send(forgetRoute, { slug: (await anEvent({ status: 'draft' })).slug }, {}, 404)
})

describe('the join that an open board sends by itself', () => {
  const joinAgain = ({ boardId }: Call, status: number) =>
    send(participantsRoute, { boardId }, { id: newId(), name: 'Nora', again: true }, status)

  it.each(['a name', 'a link'])('counts a guest who joined earlier with %s', async (way) => {
    const call = await aCall()
    await call.join(way === 'a link' ? { joinToken: call.ana.token } : {})
    await db().participant.updateMany({ data: { attended: false } })
    await db().board.updateMany({ data: { version: { increment: 1 } } })
    expect(await call.me()).not.toHaveProperty('tookPart')

    await joinAgain(call, 200)
    expect(await call.me()).toMatchObject({ tookPart: true })
  })

  it('adds no one after another tab has left the board, opened another guest’s link, or signed in', async () => {
    const call = await aCall()
    await call.join({})

    await send(leaveRoute, { boardId: call.boardId }, {})
    await joinAgain(call, 401)
    await send(seatRoute, { token: call.ana.token })
    await joinAgain(call, 401)
    keep(await sessionCookie(call.ben.member.sessionId))
    await joinAgain(call, 401)

    expect(await db().participant.count()).toBe(1)
  })
})

describe('“I’m someone else” beside Join', () => {
  it('forgets everyone if the browser remembers the link’s guest', async () => {
    const call = await aCall()
    await fillBrowser(call)

    await send(joinRoute, { token: call.ana.token }, { someoneElse: true })
    expect([...jar.keys()]).toEqual([cookieName('theme')])
  })

  it('keeps someone who has since joined under their own name, and returns to the call', async () => {
    const { ana, join, me } = await aCall()
    await join({})

    await send(joinRoute, { token: ana.token }, { someoneElse: true })
    expect(await me()).toMatchObject({ name: 'Nora' })
  })

  it('keeps a member signed in', async () => {
    const { ana, ben } = await aCall()
    await send(seatRoute, { token: ana.token })
    keep(await sessionCookie(ben.member.sessionId))

    await send(joinRoute, { token: ana.token }, { someoneElse: true })
    expect(await actorOfCookieHeader(cookies())).toMatchObject({ name: 'Ben' })
  })
})

describe('a guest’s link', () => {
  it.each([false, true])('never opens the seat of the browser’s last user. Canceled: %s', async (isCanceled) => {
    const { boardId, ana, ben, claim, join, me } = await aCall()
    await join({ joinToken: ana.token, keepName: true })
    if (isCanceled) valued(await cancelRsvpAsMember(ben.member, boardId))

    await send(seatRoute, { token: ben.token })
    expect(await me()).toBeNull()
    expect(await getSeatOnBoard(await claim(), boardId)).toEqual(isCanceled ? null : { name: 'Ben', state: 'named' })
  })

  it('doesn’t fall back to the last user’s invitation if its own seat has ended', async () => {
    const { event, ana, ben } = await aCall()
    keep(makeInvitationCookie(event, invitationToken(event, ana.member)))
    valued(await cancelRsvpAsMember(ben.member, event.id))
    expect(await getRememberedSeat(visitor, cookies(), event.id)).toMatchObject({ name: 'Ana' })

    await send(seatRoute, { token: ben.token })
    expect(await getRememberedSeat(visitor, cookies(), event.id)).toBeNull()
  })

  it('is remembered until 30 days after the event', async () => {
    const { event, ana, join } = await aCall()

    for (const response of [await send(seatRoute, { token: ana.token }), await join({ joinToken: ana.token })]) {
      const until = Date.now() + Number(/Max-Age=(\d+)/.exec(response.headers.getSetCookie().join())?.[1]) * 1000
      expect((until - event.endsAt.getTime()) / day).toBeCloseTo(30)
    }
  })
})

it.each(['closed', 'left open'])('merges the guest of a board that was %s only after “That’s me”', async (board) => {
  const { boardId, ben, claim, join, me } = await aCall()
  const as = ({ sessionId }: { sessionId: string }) => ({ sessionId, guest: null })
  accepted(await run(as(ben.member), boardId, { type: 'propose', title: 'Tea' }))
  await join({})
  accepted(await run(await claim(), boardId, { type: 'propose', title: 'My burnout', anonymous: true }))

  const isClosed = board === 'closed'
  if (isClosed)
    accepted(await run(as(await aMember('Mo', 'organizer')), boardId, { type: 'set-phase', phase: 'closed' }))
  else await db().event.update({ where: { id: boardId }, data: timesIn(-0.5) })
  const download = async () => JSON.stringify(valued(await getOwnData(ben.member)))

  keep(await sessionCookie(ben.member.sessionId))
  await me()
  const stream = await watch(await claim(), boardId)
  stream.close()
  await join({ member: true, watching: true })
  accepted(
    await run(await claim(), boardId, isClosed ? { type: 'rate', value: 4 } : { type: 'propose', title: 'Naps' }),
  )
  expect(await download()).not.toContain('My burnout')
  expect(await getGuestNameToMerge(await claim(), boardId)).toBe('Nora')

  await join({ merge: true })
  expect(await download()).toContain('My burnout')
  expect(await getGuestNameToMerge(await claim(), boardId)).toBeNull()
})

it.each([
  ['guest', 'guest'],
  ['seat', 'rsvp|seat'],
])('forgets only this board’s %s after “Keep separate”', async (only, prefixes) => {
  const call = await aCall()
  await fillBrowser(call)
  keep(await sessionCookie(call.ben.member.sessionId))
  const others = [...jar.keys()].filter((name) => !new RegExp(`-(${prefixes})-${call.boardId}`).test(name))
  expect(others.length).toBeLessThan(jar.size)

  await send(leaveRoute, { boardId: call.boardId }, {}, 200, `?only=${only}`)
  expect([...jar.keys()]).toEqual(others)
  expect(await actorOfCookieHeader(cookies())).toMatchObject({ name: 'Ben' })
})
