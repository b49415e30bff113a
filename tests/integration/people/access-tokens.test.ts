import { expect, it } from 'vitest'
import { createEvent, publishEvent } from '#domains/events/edit/commands'
import { getEditableEvent, getGuestList } from '#domains/events/edit/queries'
import { eventPostBody } from '#domains/events/edit/schema'
import { addGuest, removeGuest } from '#domains/events/guests/commands'
import { eventBody } from '#domains/events/schema'
import { getAccessTokens, makeAccessToken, revokeAccessToken } from '#domains/people/account/access-tokens'
import { actorOfToken, bearerToken } from '#lib/auth/access-token'
import { db } from '#lib/db/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

const typed = {
  title: 'Coffee Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
  mode: 'online',
  joinUrl: 'https://example.org/room',
  links: 'Agenda https://example.org/agenda',
}

it('lets a program do what its organizer may do, until the token is revoked', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { token } = valued(await makeAccessToken(olga, 'Planner'))
  const actor = await actorOfToken(bearerToken(`Bearer ${token}`) ?? '')
  expect(actor).toMatchObject({ id: olga.id, role: 'organizer' })
  if (!actor) return
  const { id } = valued(await createEvent(actor, eventBody.parse(typed)))
  valued(await publishEvent(actor, id))
  const entry = await db().auditEntry.findFirst({ where: { act: 'event-published' } })
  expect(entry?.actorId).toBe(olga.id)
  const [listed] = valued(await getAccessTokens(olga))
  expect(listed).toMatchObject({ name: 'Planner', owner: 'Olga', usedAt: expect.any(Date), isStopped: false })
  valued(await revokeAccessToken(olga, listed?.id ?? ''))
  expect(await actorOfToken(token)).toBeNull()
})

it('stores no token in plain text', async () => {
  const { token } = valued(await makeAccessToken(await aMember('Olga', 'organizer'), 'Planner'))
  expect(JSON.stringify(await db().accessToken.findMany())).not.toContain(token.slice('quorum_'.length))
})

it('gives a token only the role that its person has now', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { token } = valued(await makeAccessToken(olga, 'Planner'))
  await db().person.update({ where: { id: olga.id }, data: { role: 'member' } })
  const actor = await actorOfToken(token)
  expect(actor).toMatchObject({ role: 'member' })
  expect(valued(await getAccessTokens(await aMember('Ole', 'organizer')))).toMatchObject([{ isStopped: true }])
  expect(actor && codeOf(await createEvent(actor, eventBody.parse(typed)))).toBe('organizers-only')
  await db().person.update({ where: { id: olga.id }, data: { removedAt: new Date() } })
  expect(await actorOfToken(token)).toBeNull()
})

it('makes and revokes tokens for organizers only', async () => {
  const [ana, olga] = [await aMember('Ana'), await aMember('Olga', 'organizer')]
  expect(codeOf(await makeAccessToken(ana, 'Planner'))).toBe('organizers-only')
  valued(await makeAccessToken(olga, 'Planner'))
  const [{ id } = { id: '' }] = valued(await getAccessTokens(olga))
  expect(codeOf(await revokeAccessToken(ana, id))).toBe('organizers-only')
  expect(codeOf(await getAccessTokens(ana))).toBe('organizers-only')
  expect(valued(await getAccessTokens(olga))).toHaveLength(1)
})

it('leaves other credentials in the Authorization header alone', () => {
  for (const header of [null, '', 'Basic YTpi', 'Bearer abc', 'quorum_x']) expect(bearerToken(header)).toBeNull()
  expect(bearerToken('bearer  quorum_x ')).toBe('quorum_x')
})

it('returns an event in the form in which an edit takes it back', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = valued(await createEvent(olga, eventBody.parse(typed)))
  const written = valued(await getEditableEvent(olga, id))
  expect(written).toMatchObject({ ...typed, revision: 0, status: 'draft' })
  const none = { wantedModerators: 0, wantedNoteTakers: 0, wantedHosts: 0, wantedSpeakers: 0 }
  expect(eventPostBody.parse(written)).toEqual({
    ...eventBody.parse(typed),
    summary: null,
    ...none,
    id,
    slug,
    status: 'draft',
    revision: 0,
  })
  expect(codeOf(await getEditableEvent(await aMember('Ana'), id))).toBe('organizers-only')
})

it('adds a guest by hand, and gives the seat of a removed one to the waitlist', async () => {
  const [event, olga] = [await anEvent({ capacity: 1 }), await aMember('Olga', 'organizer')]
  const [ana, bo] = [
    { name: 'Ana', email: 'ana@example.org' },
    { name: 'Bo', email: 'bo@example.org' },
  ]
  const first = valued(await addGuest(olga, event.id, ana))
  expect(first.status).toBe('going')
  expect(valued(await addGuest(olga, event.id, ana))).toEqual(first)
  expect(valued(await addGuest(olga, event.id, bo)).status).toBe('waitlisted')
  expect(valued(await removeGuest(olga, event.id, first.personId)).status).toBe('cancelled')
  const { guests } = valued(await getGuestList(olga, event.id))
  expect(guests.map(({ email, status }) => [email, status])).toEqual([
    [bo.email, 'going'],
    [ana.email, 'cancelled'],
  ])
  await deliver()
  expect((await mailbox(bo.email)).length).toBeGreaterThan(0)
})

it('adds no one to an unknown event, and no one who was blocked', async () => {
  const [event, olga, ana] = [await anEvent(), await aMember('Olga', 'organizer'), await aMember('Ana')]
  const guest = { name: 'Cy', email: 'cy@example.org' }
  expect(codeOf(await addGuest(olga, olga.id, guest))).toBe('no-such-event')
  expect(await db().person.count({ where: { email: guest.email } })).toBe(0)
  await db().person.update({ where: { id: ana.id }, data: { removedAt: new Date() } })
  expect(codeOf(await addGuest(olga, event.id, ana))).toBe('removed')
  expect(codeOf(await addGuest(ana, event.id, guest))).toBe('organizers-only')
  expect(codeOf(await removeGuest(ana, event.id, olga.id))).toBe('organizers-only')
})
