import { ServerResponse } from 'node:http'
import { afterAll, beforeEach, expect, it, vi } from 'vitest'
import { type Member, visitor } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { withRequestContext } from '#lib/http/request-context'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, valued } from '#tests/support/community/factories'
import { endTheOthers } from '../../../app/(account)/settings/actions.ts'
import { cancelSeat, saveSeat } from '../../../app/(site)/events/[slug]/actions.ts'
import { GET as ownData } from '../../../app/api/own-data/route.ts'
import { writeResource } from '../../../app/organize/library/resources/[id]/actions.ts'
import { saveSettings } from '../../../app/organize/settings/actions.ts'

// Limits per person, tested with real server actions called by the person in the request's cookie.

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

const asking = vi.hoisted(() => ({ cookie: '' }))
vi.mock('next/headers', () => ({ headers: async () => new Headers(asking), cookies: async () => new Map() }))
vi.mock('next/cache', () => ({ refresh: () => undefined }))

beforeEach(() => {
  asking.cookie = ''
})
afterAll(closeRateLimiters)

async function as(member: Member): Promise<void> {
  asking.cookie = (await sessionCookie(member.sessionId)).split(';')[0] ?? ''
}

function formOf(fields: Record<string, string | File>): FormData {
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) form.append(name, value)
  return form
}

/** The target of an action's redirect; fails if the action returns a state instead. */
async function leadsTo(action: Promise<unknown>): Promise<string> {
  const thrown: unknown = await action.then(
    (state) => Promise.reject(new Error(`The action returned ${JSON.stringify(state)}.`)),
    (error: unknown) => error,
  )
  const digest = (thrown as { digest?: string }).digest ?? ''
  if (!digest.startsWith('NEXT_REDIRECT')) throw thrown
  return digest.split(';')[2] ?? ''
}

/** Uses up the limit of everyone counted so far. */
const spend = (limit: string) =>
  db().$executeRaw`UPDATE "RateLimit" SET "points" = 100000 WHERE "key" LIKE ${`${limit}:%`}`

const resource = (title: string) => formOf({ id: 'new', title, kind: 'talk', line: 'Good.' })
const none = { failure: null, values: {} }
const tooMany = {
  kind: 'limited',
  code: 'too-many',
  message: 'You’ve done that too many times this hour. Try again later.',
  retryAfter: expect.toSatisfy((seconds: number) => seconds > 3_500 && seconds <= 3_600),
}

it('refuses further actions of one organizer, with the typed values, but not of others', async () => {
  const [olga, otto] = [await aMember('Olga', 'organizer'), await aMember('Otto', 'organizer')]
  await as(olga)
  expect(await leadsTo(writeResource(none, resource('One')))).toBe('/organize/library?done=saved')
  await spend('act')
  expect(await writeResource(none, resource('Two'))).toMatchObject({ failure: tooMany, values: { title: 'Two' } })
  await as(otto)
  await leadsTo(writeResource(none, resource('Three')))
  const kept = await db().resource.findMany({ orderBy: { title: 'asc' } })
  expect(kept.map(({ title }) => title)).toEqual(['One', 'Three'])
  const marks = (await db().rateLimit.findMany()).map(({ key }) => key)
  expect(marks).toHaveLength(2)
  for (const { id, email, sessionId } of [olga, otto])
    expect(marks.join(' ')).not.toMatch(new RegExp(`${id}|${email}|${sessionId}`))
})

it('does not count visitors, whose actions are refused anyway', async () => {
  expect(await writeResource(none, resource('One'))).toMatchObject({ failure: { code: 'organizers-only' } })
  expect(await db().rateLimit.count()).toBe(0)
})

it('counts uploads separately, with a lower limit', async () => {
  await as(await aMember('Olga', 'organizer'))
  const logo = formOf({ revision: '0', name: 'Tea', timeZone: 'UTC', logo: new File(['no picture'], 'logo.png') })
  for (let sent = 0; sent < 60; sent++)
    expect(await saveSettings(none, logo)).not.toMatchObject({ failure: { kind: 'limited' } })
  expect(await saveSettings(none, logo)).toMatchObject({ failure: tooMany })
  await leadsTo(writeResource(none, resource('One')))
})

it("shows the refusal on the event's page after too many clicks", async () => {
  const ana = await aMember('Ana')
  const { id: eventId, slug } = await anEvent()
  await as(ana)
  const seat = formOf({ eventId, slug })
  expect(await leadsTo(saveSeat(seat))).toBe(`/events/${slug}?said=yes#answer`)
  await spend('act')
  expect(await leadsTo(cancelSeat(seat))).toBe(`/events/${slug}?said=later#answer`)
  expect(await db().rsvp.findFirstOrThrow()).toMatchObject({ personId: ana.id, status: 'going' })
})

it('never prevents people from ending their sessions', async () => {
  const ana = await aMember('Ana')
  const stolen = await db().session.create({
    data: { id: crypto.randomUUID(), personId: ana.id, userAgent: 'x', expiresAt: new Date(Date.now() + 3_600_000) },
  })
  const { id: eventId, slug } = await anEvent()
  await as(ana)
  await leadsTo(saveSeat(formOf({ eventId, slug })))
  await spend('act')
  expect(await leadsTo(endTheOthers())).toBe('/settings#devices')
  expect(await db().session.findUnique({ where: { id: stolen.id } })).toBeNull()
})

it("answers 429 with Retry-After to too many exports of one's own data", async () => {
  await as(await aMember('Ana'))
  const ask = () => {
    const response = new ServerResponse({ method: 'GET' } as never)
    const request = new Request('http://127.0.0.1:3000/api/own-data', { headers: asking })
    const context = { response, address: '127.0.0.1', loopback: true, nonce: '' }
    return withRequestContext(context, () => ownData(request, { params: Promise.resolve({}) }))
  }
  expect((await ask()).status).toBe(200)
  await spend('copy')
  const refused = await ask()
  expect([refused.status, (await refused.json()).code]).toEqual([429, 'too-many'])
  expect(Number(refused.headers.get('retry-after'))).toBeGreaterThan(3_500)
})

it('refuses more name changes by link, but still lets it cancel', async () => {
  const ana = await aMember('Ana')
  const { link } = await aRequest(await anEvent(), ana.email)
  const by = (act: Parameters<typeof actByRsvpLink>[2]) => actByRsvpLink(visitor, link, act, 'a test')
  valued(await by({ action: 'confirm', name: 'Ana' }))
  valued(await by({ action: 'change', name: 'Anna' }))
  await spend('link')
  expect(await by({ action: 'change', name: 'Hannah' })).toMatchObject({ failure: tooMany })
  expect((await db().person.findFirstOrThrow()).name).toBe('Anna')
  valued(await by({ action: 'cancel' }))
})
