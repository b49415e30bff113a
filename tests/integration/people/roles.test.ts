import { expect, it } from 'vitest'
import { getPeople } from '#domains/organize/queries-people'
import { addOrganizer, setRole, signInByProvider } from '#domains/people/commands'
import { makeOrganizer } from '#domains/people/manage/commands-make-organizer'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { anEvent, aRequest, valued } from '#tests/support/community/factories'

async function aMember(name: string, role: 'member' | 'organizer'): Promise<Member> {
  const person = { id: newId(), name, email: `${name.toLowerCase()}@example.org`, role, timeZone: null }
  await db().person.create({ data: person })
  return { kind: 'member', ...person, sessionId: newId() }
}

const organizers = () => db().person.count({ where: { role: 'organizer' } })

it('promotes and demotes organizers', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia', 'member')]
  expect(await setRole(olga, { personId: mia.id, role: 'organizer' })).toMatchObject({ ok: true })
  expect(await organizers()).toBe(2)
  expect(await setRole(olga, { personId: mia.id, role: 'member' })).toMatchObject({ ok: true })
  expect(await organizers()).toBe(1)
})

it('needs an organizer, by their current role', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia', 'member')]
  const refused = { failure: { kind: 'forbidden', code: 'organizers-only' } }
  for (const actor of [visitor, mia]) {
    expect(await setRole(actor, { personId: mia.id, role: 'organizer' })).toMatchObject(refused)
    expect(await getPeople(actor)).toMatchObject(refused)
  }
  await db().person.update({ where: { id: olga.id }, data: { role: 'member' } })
  expect(await setRole(olga, { personId: mia.id, role: 'organizer' })).toMatchObject(refused)
})

it('refuses to demote the last organizer', async () => {
  const olga = await aMember('Olga', 'organizer')
  expect(await setRole(olga, { personId: olga.id, role: 'member' })).toMatchObject({
    failure: {
      kind: 'conflict',
      code: 'last-organizer',
      message: expect.stringContaining('Make someone else an organizer'),
    },
  })
  expect(await organizers()).toBe(1)
})

it('keeps one organizer if two demote each other at once', async () => {
  for (let round = 0; round < 10; round++) {
    await db().person.deleteMany()
    const [olga, ole] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer')]
    const done = await Promise.all([
      setRole(olga, { personId: ole.id, role: 'member' }),
      setRole(ole, { personId: olga.id, role: 'member' }),
    ])
    expect(done.filter((one) => one.ok)).toHaveLength(1)
    expect(await organizers()).toBe(1)
  }
})

it('keeps one organizer if two step down at once', async () => {
  for (let round = 0; round < 10; round++) {
    await db().person.deleteMany()
    const [olga, ole] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer')]
    const done = await Promise.all([olga, ole].map((one) => setRole(one, { personId: one.id, role: 'member' })))
    expect(done.filter((one) => one.ok)).toHaveLength(1)
    expect(await organizers()).toBe(1)
  }
})

it.each<[string, (olga: Member, mia: Member) => Promise<unknown>]>([
  ['their page', (olga, { id }) => setRole(olga, { personId: id, role: 'organizer' })],
  ['their address', (olga, { email }) => addOrganizer(olga, { email })],
  ['the command line', (_olga, { email }) => makeOrganizer(email)],
])('ends the sessions that RSVP links began when someone becomes an organizer by %s', async (_how, promote) => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia', 'member')]
  const { link } = await aRequest(await anEvent(), mia.email)
  valued(await actByRsvpLink(visitor, link, { action: 'confirm' }, 'a forwarded link'))
  valued(await signInByProvider({ email: mia.email }, 'a browser', 'her laptop'))
  expect(await db().session.count()).toBe(2)
  await promote(olga, mia)
  expect(await db().session.findMany()).toMatchObject([{ userAgent: 'her laptop' }])
})
