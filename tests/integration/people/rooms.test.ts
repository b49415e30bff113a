import { beforeEach, expect, it } from 'vitest'
import { submitOffer } from '#domains/people/offers/commands'
import { getOffer, getOffers } from '#domains/people/offers/queries'
import { offerBody, offerListQuery } from '#domains/people/offers/schema'
import { labeledAnswersOf } from '#domains/people/offers/view-forms'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, valued } from '#tests/support/community/factories'

let olga: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const room = {
  kind: 'host',
  name: 'Olga',
  email: 'olga@example.org',
  city: 'Oakland',
  accessibility: 'Level.',
  dates: 'Evenings.',
}

const found = async (wish: object) =>
  valued(await getOffers(olga, offerListQuery.parse({ kind: 'host', ...wish }))).offers.map(
    ({ answers }) => answers.venue,
  )

it('finds a room for 40 in March', async () => {
  const rooms = {
    Loft: { capacity: '40', from: '2027-03-31', until: '2027-06-30' },
    Hall: { capacity: '100', until: '2027-03-01', stepFree: 'on' },
    Nook: { capacity: '8' },
    Barn: { capacity: '60', from: '2027-04-01' },
  }
  for (const [venue, facts] of Object.entries(rooms)) {
    valued(await submitOffer(olga, offerBody.parse({ ...room, venue, ...facts })))
    // Three an hour are allowed.
    await db().offer.updateMany({ data: { confirmedAt: new Date(0) } })
  }
  expect((await found({})).sort()).toEqual(['Barn', 'Hall', 'Loft', 'Nook'])
  expect((await found({ people: '40', month: '2027-03' })).sort()).toEqual(['Hall', 'Loft'])
  expect(await found({ people: '40', month: '2027-03', stepFree: 'on' })).toEqual(['Hall'])
  expect((await found({ people: 'some', month: 'March' })).sort()).toEqual(['Barn', 'Hall', 'Loft', 'Nook'])
})

it('shows and finds a room from an earlier release, whose dates and access are free text', async () => {
  const answers = { venue: 'Loft', city: 'Oakland', capacity: '40', accessibility: 'Ramp.', dates: 'March, Tuesdays.' }
  const [id, odd] = [newId(), newId()]
  const vic = { kind: 'host', name: 'Vic', email: 'vic@example.org', confirmedAt: new Date() }
  await db().offer.create({ data: { ...vic, id, answers } })
  await db().offer.create({ data: { ...vic, id: odd, answers: { ...answers, venue: 'Hall', capacity: 'about 50' } } })
  expect((await found({ people: '40', month: '2027-03' })).sort()).toEqual(['Hall', 'Loft'])
  expect(await found({ people: '41' })).toEqual(['Hall'])
  const offer = valued(await getOffer(olga, id))
  expect(labeledAnswersOf(offer.kind, offer.answers).map(({ value }) => value)).toEqual(Object.values(answers))
})

it('filters by kind, and counts what it shows', async () => {
  const vic = { name: 'Vic', email: 'vic@example.org', confirmedAt: new Date() }
  const rows = [
    { kind: 'volunteer', answers: {} },
    { kind: 'speaker', answers: { topic: 'Old' } },
    { kind: 'speaker', answers: { topic: 'New', side: 'explain' } },
    { kind: 'speaker', answers: { topic: 'Wanted', side: 'learn' } },
    { kind: 'host', answers: {} },
  ]
  await db().offer.createMany({ data: rows.map((row) => ({ id: newId(), ...vic, ...row })) })
  const count = async (kind: string) => {
    const { offers, counts } = valued(await getOffers(olga, offerListQuery.parse({ kind })))
    expect(counts.new).toBe(offers.length)
    return offers.length
  }
  expect(await Promise.all(['all', 'volunteer', 'speaker', 'learn', 'host', 'lost'].map(count))).toEqual([
    5, 1, 2, 1, 1, 5,
  ])
})

it('refuses a room whose last day is before its first', () => {
  const body = { ...room, venue: 'Loft', capacity: '40' }
  const fields = (change: object) =>
    offerBody.safeParse({ ...body, ...change }).error?.issues.map(({ path }) => path.join('.'))
  expect(fields({ from: '2027-04-01', until: '2027-03-01' })).toEqual(['until'])
  expect(fields({ from: '2027-02-30' })).toEqual(['from'])
  expect(fields({ from: '2027-03-01', until: '2027-03-01', stepFree: true, restroom: 'on' })).toBeUndefined()
})
