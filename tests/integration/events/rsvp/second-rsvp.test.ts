import { expect, it } from 'vitest'
import { addGuest, approveGuest, removeGuest } from '#domains/events/guests/commands'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpByLink } from '#domains/events/rsvp/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, aRequest, codeOf, rsvpsOf, valued } from '#tests/support/community/factories'

// Ana has a seat. Then the form is filled in for Bruno, with her email address.

const email = 'ana@example.org'
const confirm = (link: string, said: object = {}) =>
  actByRsvpLink(visitor, link, { action: 'confirm', ...said }, 'a test')

async function twoRequests(settings: Parameters<typeof anEvent>[0] = {}, said: object = {}) {
  const event = await anEvent(settings)
  const first = await aRequest(event, email, { name: 'Ana Lima' })
  valued(await confirm(first.link, said))
  return { event, first: first.link, ...(await aRequest(event, email, { name: 'Bruno Lima' })) }
}

it('says whose seat the address has, and renames no one', async () => {
  const { event, link } = await twoRequests()
  expect(valued(await getRsvpLinkPageData(visitor, link))).toMatchObject({
    state: 'unconfirmed',
    name: 'Ana Lima',
    known: { otherName: 'Bruno Lima', rsvp: { state: 'going', plusOnes: 0 } },
  })
  expect(valued(await confirm(link, { name: 'Bruno Lima' })).outcome).toBe('unchanged')
  expect(await rsvpsOf(event)).toMatchObject([{ plusOnes: 0, person: { name: 'Ana Lima' } }])
})

it('renames no one from another event, after a cancellation, or in their own browser', async () => {
  const { first, link } = await twoRequests()
  valued(await cancelRsvpByLink(first))
  const other = await aRequest(await anEvent(), email, { name: 'Bruno Lima' })
  for (const one of [link, other.link]) {
    expect(valued(await getRsvpLinkPageData(visitor, one)).known).toEqual({ otherName: 'Bruno Lima', rsvp: null })
    valued(await confirm(one, { name: 'Bruno Lima' }))
  }
  const cy = await aMember('Cy')
  const own = await aRequest(await anEvent(), cy.email, { name: 'Bruno Lima' })
  valued(await actByRsvpLink(cy, own.link, { action: 'confirm', name: 'Bruno Lima' }, 'a test'))
  expect(await db().person.findMany({ orderBy: { name: 'asc' } })).toMatchObject([{ name: 'Ana Lima' }, { name: 'Cy' }])
})

it('takes the typed name only if asked, for an address without an RSVP, from someone who may act for it', async () => {
  const { link } = await twoRequests()
  const nameOf = async (address: string) => (await db().person.findUnique({ where: { email: address } }))?.name
  const ask = async (address: string) => (await aRequest(await anEvent(), address, { name: 'New Name' })).link

  valued(await confirm(link, { useTypedName: true }))
  expect(await nameOf(email)).toBe('Ana Lima')

  valued(await confirm(await ask(email), { useTypedName: true }))
  expect(await nameOf(email)).toBe('New Name')

  const olga = await aMember('Olga', 'organizer')
  expect(codeOf(await confirm(await ask(olga.email), { useTypedName: true }))).toBe('sign-in-for-that')
  expect(await nameOf(olga.email)).toBe('Olga')
})

it('takes a name in other letter case for the same person', async () => {
  const { event } = await twoRequests()
  const { link } = await aRequest(event, email, { name: 'ana lima' })
  expect(valued(await getRsvpLinkPageData(visitor, link)).known?.otherName).toBeNull()
})

it('keeps the answers of the first guest', async () => {
  const { event, link, request } = await twoRequests({ questions: 'Allergies?' }, { answer1: 'Peanuts' })
  const answers = [{ question: 'Allergies?', answer: 'None' }]
  await db().rsvpRequest.update({ where: { id: request.id }, data: { answers } })
  valued(await confirm(link))
  expect(await rsvpsOf(event)).toMatchObject([{ answers: [{ answer: 'Peanuts' }] }])
})

it('adds the second person as a plus-one, once', async () => {
  const { event, link } = await twoRequests({ plusOnes: 2 })
  const presses = await Promise.all([1, 2].map(() => confirm(link, { asPlusOne: true })))
  expect(presses.map(codeOf)).toEqual(['ok', 'ok'])
  expect(await rsvpsOf(event)).toMatchObject([{ plusOnes: 1, person: { name: 'Ana Lima' } }])
})

it.each([
  [{ plusOnes: 3 }, 1, 'unchanged'],
  [{ plusOnes: 3, asPlusOne: true }, 2, 'plus-one'],
  [{ plusOnes: 3, replacePlusOnes: true }, 3, 'plus-one'],
  [{ plusOnes: 0, replacePlusOnes: true }, 0, 'plus-one'],
  [{ plusOnes: 1, replacePlusOnes: true }, 1, 'unchanged'],
  [{ replacePlusOnes: true }, 1, 'unchanged'],
  [{ plusOnes: 4, replacePlusOnes: true }, 1, 'seats-taken'],
])('with one plus-one saved, confirming with %o leaves %i', async (said, plusOnes, outcome) => {
  const { event, link } = await twoRequests({ plusOnes: 4, capacity: 4 }, { plusOnes: 1 })
  const done = await confirm(link, said)
  expect(done.ok ? done.value.outcome : done.failure.code).toBe(outcome)
  expect(await rsvpsOf(event)).toMatchObject([{ plusOnes }])
})

it('keeps plus-ones beyond a limit that was lowered since', async () => {
  const { event, link } = await twoRequests({ plusOnes: 2 }, { plusOnes: 2 })
  await db().event.update({ where: { id: event.id }, data: { plusOnes: 0 } })
  valued(await confirm(link, { plusOnes: 2, replacePlusOnes: true }))
  expect(await rsvpsOf(event)).toMatchObject([{ plusOnes: 2 }])
})

it.each([
  [{ plusOnes: 0 }, 'invalid'],
  [{ plusOnes: 1, capacity: 1 }, 'seats-taken'],
])('refuses a plus-one at an event with %o, and keeps the request open', async (settings, code) => {
  const { link } = await twoRequests(settings)
  expect(codeOf(await confirm(link, { asPlusOne: true }))).toBe(code)
  expect(valued(await getRsvpLinkPageData(visitor, link)).state).toBe('unconfirmed')
})

it('tells an organizer who adds the second person in the form', async () => {
  const [{ event }, olga] = [await twoRequests(), await aMember('Olga', 'organizer')]
  expect(await addGuest(olga, event.id, { name: 'Bruno Lima', email }, { checksName: true })).toMatchObject({
    failure: { fields: { email: [expect.stringContaining('Ana Lima')] } },
  })
  expect(valued(await addGuest(olga, event.id, { name: 'Ana Lima', email }, { checksName: true })).isRepeat).toBe(true)
  valued(await addGuest(olga, event.id, { name: 'Bruno Lima', email }))
  expect(await rsvpsOf(event)).toMatchObject([{ person: { name: 'Ana Lima' } }])
})

it.each(['another event', 'a removed RSVP'])('says whose address it is, if it is known from %s', async (from) => {
  const [event, other, olga] = [await anEvent(), await anEvent(), await aMember('Olga', 'organizer')]
  const known = from === 'another event' ? other : event
  const { personId } = valued(await addGuest(olga, known.id, { name: 'Ana Lima', email }))
  valued(await removeGuest(olga, event.id, personId))
  const add = (name: string) => addGuest(olga, event.id, { name, email }, { checksName: true })

  expect(await add('Bruno Lima')).toMatchObject({
    failure: { fields: { email: [expect.stringMatching(/belongs to .*Ana Lima/)] } },
  })
  expect(await db().rsvp.count({ where: { eventId: event.id, status: 'going' } })).toBe(0)

  valued(await add('ana lima'))
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going', person: { name: 'Ana Lima' } }])
})

it('also says so if only the mailing list knows the address, and creates no account', async () => {
  const [event, olga] = [await anEvent(), await aMember('Olga', 'organizer')]
  const agreed = { source: 'import', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.create({ data: { id: newId(), name: 'Ana Lima', email, ...agreed } })

  expect(await addGuest(olga, event.id, { name: 'Bruno Lima', email }, { checksName: true })).toMatchObject({
    failure: { fields: { email: [expect.stringMatching(/belongs to .*Ana Lima/)] } },
  })
  expect(await db().person.count({ where: { email } })).toBe(0)
})

it('renames no one whom a program adds again', async () => {
  const [event, olga] = [await anEvent(), await aMember('Olga', 'organizer')]
  const { personId } = valued(await addGuest(olga, event.id, { name: 'Jose Lmia', email }))
  valued(await removeGuest(olga, event.id, personId))
  valued(await addGuest(olga, event.id, { name: 'Jose Lima', email }))

  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going', person: { name: 'Jose Lmia' } }])
})

const topicTitles = async () => (await db().topic.findMany({ orderBy: { position: 'asc' } })).map(({ title }) => title)

it('proposes a topic once if two emails have it, and another topic too', async () => {
  const { event, link } = await twoRequests({}, { topic: 'Leases' })
  valued(await confirm(link, { topic: 'Leases' }))
  expect(await topicTitles()).toEqual(['Leases'])

  valued(await confirm((await aRequest(event, email)).link, { topic: 'Clocks' }))
  valued(await confirm((await aRequest(event, 'cy@example.org')).link, { topic: 'Leases' }))
  expect(await topicTitles()).toEqual(['Leases', 'Clocks', 'Leases'])
})

it('proposes a topic once if the RSVP is approved between two emails', async () => {
  const { event, link } = await twoRequests({ approves: true }, { topic: 'Leases' })
  const { personId } = await db().rsvp.findFirstOrThrow()
  valued(await approveGuest(await aMember('Olga', 'organizer'), event.id, personId))
  await runDueJobs()
  valued(await confirm(link, { topic: 'Leases' }))

  expect(await topicTitles()).toEqual(['Leases'])
})
