import { expect, it } from 'vitest'
import { getPeople } from '#domains/organize/queries-people'
import { addOrganizer } from '#domains/people/commands'
import { peopleQuery } from '#domains/people/manage/schema'
import { getAccountAndSubscription } from '#domains/people/queries'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { getSubscribers } from '#domains/people/subscriptions/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { queued } from '#tests/integration/support/mails'
import { aMember, anEvent, aPerson, codeOf, day, fromNow, valued } from '#tests/support/community/factories'

function aSubscriber(email: string, name: string | null, endedAt: Date | null = null) {
  const agreed = { source: 'import', askedAt: new Date(), confirmedAt: new Date() }
  return db().subscription.create({ data: { id: newId(), email, name, endedAt, ...agreed } })
}

it('lists members and subscribers once each, and finds both by name', async () => {
  const olga = await aMember('Olga', 'organizer')
  await aMember('Mia')
  await aSubscriber((await aMember('Bo')).email, 'Robert')
  await aSubscriber('jl@example.org', 'josé Łukasz')
  await aSubscriber('cy@example.org', null)
  await aSubscriber('left@example.org', 'Left', new Date())
  await aSubscriber((await aPerson('Gone', { removedAt: new Date() })).email, null)
  const list = async (wish: object) => valued(await getPeople(olga, peopleQuery.parse(wish)))
  const all = await list({})
  expect(all.counts).toEqual({ everybody: 5, organizers: 1, subscribers: 3, unsubscribed: 1, removed: 1 })
  expect(all.people.map(({ name, role, subscribed }) => [name, role, subscribed])).toEqual([
    ['Olga', 'organizer', false],
    ['Bo', 'member', true],
    ['', 'subscriber', true],
    ['josé Łukasz', 'subscriber', true],
    ['Mia', 'member', false],
  ])
  expect((await list({ show: 'subscribers' })).people.map(({ name }) => name)).toEqual(['Bo', '', 'josé Łukasz'])
  expect(await list({ q: 'lukasz jose' })).toMatchObject({ similar: false, people: [{ email: 'jl@example.org' }] })
  expect(await list({ q: 'lukazs' })).toMatchObject({ similar: true, people: [{ email: 'jl@example.org' }] })
  expect(valued(await getSubscribers(olga, { search: 'łukas', show: 'subscribed', page: 1 })).found).toBe(1)
})

it('lists former subscribers, newest first if asked, and finds them in a search of everyone', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  await aSubscriber('al@example.org', 'Alberta', new Date('2020-01-01'))
  valued(await setOwnSubscription(mia, 'off'))
  const list = async (wish: object) => valued(await getPeople(olga, peopleQuery.parse(wish))).people
  const former = [
    { name: 'Alberta', source: 'import', since: new Date('2020-01-01') },
    { id: mia.id, source: null },
  ]
  expect(await list({ show: 'unsubscribed' })).toMatchObject(former)
  expect(await list({ show: 'unsubscribed', sort: 'newest' })).toMatchObject(former.toReversed())
  expect(await list({ q: 'alberta' })).toMatchObject([{ subscribed: false }])
})

it('counts the past events to which each person came, and sorts by them', async () => {
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  await aSubscriber('cy@example.org', 'Cy')
  const over = { startsAt: fromNow(-2 * day), endsAt: fromNow(-day) }
  const [one, two, canceled, running] = [
    await anEvent(over),
    await anEvent(over),
    await anEvent({ ...over, status: 'cancelled' }),
    await anEvent({ startsAt: fromNow(-day), endsAt: fromNow(day) }),
  ]
  const seat = (eventId: string, personId: string, cameAt: Date | null) =>
    db().rsvp.create({ data: { id: newId(), eventId, personId, status: 'going', queuedAt: new Date(), cameAt } })

  for (const { id } of [one, two]) await seat(id, bo.id, new Date())
  for (const { id } of [one, canceled, running]) await seat(id, ana.id, new Date())
  await seat(two.id, ana.id, null)

  const list = async (sort: string) =>
    valued(await getPeople(olga, peopleQuery.parse({ sort }))).people.map(({ name, came }) => `${name} ${came}`)
  expect(await list('came')).toEqual(['Bo 2', 'Ana 1', 'Cy 0', 'Olga 0'])
  expect(await list('unknown')).toEqual(['Olga 0', 'Ana 1', 'Bo 2', 'Cy 0'])
})

it('finds the same person by their account and by their subscription, for organizers only', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  const [hers, sam] = [await aSubscriber(mia.email, null), await aSubscriber('sam@example.org', 'Sam')]
  const find = (id: string) => getAccountAndSubscription(olga, id)
  for (const { id } of [mia, hers])
    expect(valued(await find(id))).toMatchObject({ accountId: mia.id, subscriber: { id: hers.id } })
  expect(valued(await find(sam.id))).toMatchObject({ accountId: null, subscriber: { name: 'Sam' } })
  expect(valued(await find(olga.id))).toEqual({ accountId: olga.id, subscriber: null })
  for (const id of ['x', newId()]) expect(codeOf(await find(id))).toBe('no-such-person')
  expect(codeOf(await getAccountAndSubscription(mia, sam.id))).toBe('organizers-only')
})

it('makes a member, a subscriber or someone new an organizer, and emails each once', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  await aSubscriber('sam@example.org', 'Sam')
  const wishes = [
    { email: mia.email, name: 'Other' },
    { email: 'new@example.org', name: 'Noor' },
    { email: 'sam@example.org' },
  ]
  for (const wish of [...wishes, ...wishes]) valued(await addOrganizer(olga, wish))
  const { people } = valued(await getPeople(olga))
  expect(people).toMatchObject(['Mia', 'Noor', 'Olga', 'Sam'].map((name) => ({ name, role: 'organizer' })))
  expect(await queued()).toEqual(wishes.map(({ email }) => `role-changed ${email}`))
  expect(await db().auditEntry.count({ where: { act: 'role-changed' } })).toBe(3)
})

it('adds no organizer who is blocked or has no name, and only for organizers', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  const blocked = await aPerson('Gone', { removedAt: new Date() })
  expect(await addOrganizer(olga, blocked)).toMatchObject({ failure: { fields: { email: [expect.any(String)] } } })
  expect(await addOrganizer(olga, { email: 'new@example.org' })).toMatchObject({
    failure: { fields: { name: [expect.any(String)] } },
  })
  for (const actor of [visitor, mia, { ...mia, role: 'organizer' as const }])
    expect(codeOf(await addOrganizer(actor, mia))).toBe('organizers-only')
  expect([await db().person.count(), await db().person.count({ where: { role: 'organizer' } })]).toEqual([3, 1])
})
