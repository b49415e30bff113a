import { expect, it } from 'vitest'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { addGuest } from '#domains/events/guests/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, anEvent, aPerson, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'

const email = 'fay@example.org'

async function aDoor() {
  const event = await anEvent({ startsAt: fromNow(hour), endsAt: fromNow(2 * hour) })
  const [olga, mo] = [await aMember('Olga', 'organizer'), await aMember('Mo')]
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })

  const add = async (by: Member, name: string, email: string, id = newId()) =>
    valued(await addWalkIn(by, event.id, { id, name, email }))
  const here = async () =>
    valued(await getCheckInList(olga, event.id)).guests.flatMap(({ name, email, came }) =>
      came ? `${name} ${email}` : [],
    )
  return { event, olga, mo, add, here }
}

it.each(['olga', 'mo'] as const)('adds both of a couple with one address once, and undoes one: %s', async (role) => {
  const { event, add, here, [role]: by } = await aDoor()
  await add(by, 'Fay Müller', email)

  const id = newId()
  const karl = await add(by, 'Karl Müller', email, id)
  expect(await add(by, 'Karl Müller', email, id)).toEqual(karl)
  expect(await add(by, 'Karl Müller', email), 'by a second host').toEqual(karl)
  expect(await here()).toEqual([`Fay Müller ${email}`, 'Karl Müller null'])

  valued(await checkIn(by, event.id, { personId: karl.personId, came: false }))
  expect(await here()).toEqual([`Fay Müller ${email}`])
})

it('adds both of a couple whom two hosts enter at once', async () => {
  const { olga, mo, add, here } = await aDoor()
  await Promise.all([add(olga, 'Fay Müller', email), add(mo, 'Karl Müller', email)])
  expect(await here()).toHaveLength(2)
})

it('leaves alone a member, a subscriber, a blocked and a nameless person, and tells an organizer who it is', async () => {
  const { olga, add, here } = await aDoor()
  const [gus, bea] = [await aMember('Gus'), await aPerson('Bea', { removedAt: new Date() })]
  const consent = { source: 'import', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.create({ data: { id: newId(), email: 'sue@example.org', name: 'Sue', ...consent } })
  await db().person.create({ data: { id: newId(), email, name: '' } })
  const people = await db().person.findMany({ orderBy: { id: 'asc' } })

  const owners = []
  for (const address of [gus.email, 'sue@example.org', bea.email, email])
    owners.push((await add(olga, 'Nina', address)).addressOwner)

  expect(owners).toEqual(['Gus', 'Sue', 'Bea', ''])
  expect(await here()).toEqual(Array(4).fill('Nina null'))
  expect(await db().person.findMany({ orderBy: { id: 'asc' } })).toEqual(people)
})

it('answers a moderator alike for a new address, a member’s and a guest’s', async () => {
  const { event, mo, add } = await aDoor()
  const [gus, ana] = [await aMember('Gus'), await aMember('Ana')]
  valued(await rsvpAsMember(ana, event.id))

  for (const address of [email, gus.email, ana.email]) {
    const id = newId()
    const answer = await add(mo, 'Nina', address, id)
    expect(Object.keys(answer)).toEqual(['personId'])
    expect(answer.personId).not.toBe(id)
  }
})

it('takes “Bo Chen” for “Chen, Bo” at the door and in Add a guest, but not “Li Chen”', async () => {
  const { event, olga, add, here } = await aDoor()
  await db().person.create({ data: { id: newId(), email, name: 'Chen, Bo' } })
  const invite = async (name: string) => codeOf(await addGuest(olga, event.id, { name, email }, { checksName: true }))

  expect([await invite('Li Chen'), await invite('Bo Chen')]).toEqual(['invalid', 'ok'])
  await add(olga, 'Bo Chen', email)
  expect(await here()).toEqual([`Chen, Bo ${email}`])
})
