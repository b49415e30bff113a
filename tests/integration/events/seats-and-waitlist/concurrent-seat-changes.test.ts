import process from 'node:process'
import { setTimeout as wait } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { editEvent } from '#domains/events/edit/commands'
import { eventBody, type RsvpAction } from '#domains/events/schema'
import { computeWaitlistPromotions } from '#domains/events/seats-and-waitlist/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { retryDuringOutage } from '#lib/db/outage'
import { newId } from '#lib/ids'
import { Chance } from '#tests/faults/chance'
import { outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, codeOf, fromNow, hour, linkOf } from '#tests/support/community/factories'

const people = 200
const seats = { 'in-person': 30, online: 20 }

/** 200 people who have filled in the RSVP form. Returns the links in their emails. */
async function aCrowd(event: Event, wish: () => { mode: string; plusOnes: number }): Promise<string[]> {
  const requests = Array.from({ length: people }, (_, at) => ({
    ...{ id: newId(), eventId: event.id, email: `guest${at}@example.org`, name: `Guest ${at}` },
    ...wish(),
  }))
  await db().rsvpRequest.createMany({ data: requests })
  return requests.map(({ id, email }) => linkOf(event, id, email))
}

type Told = 'nothing' | 'going' | 'waitlisted' | 'cancelled'

/** What each email says about an RSVP, and to whom it makes sense. `now` is null if it changes nothing yet. */
const meaning: Readonly<Record<string, { to: readonly Told[]; now: Told | null }>> = {
  'rsvp-confirmed': { to: ['nothing', 'cancelled'], now: 'going' },
  'rsvp-waitlisted': { to: ['nothing', 'cancelled'], now: 'waitlisted' },
  'rsvp-seated': { to: ['waitlisted', 'going'], now: 'going' },
  'seat-offered': { to: ['waitlisted', 'going'], now: null },
  'rsvp-cancelled': { to: ['waitlisted', 'going'], now: 'cancelled' },
}

type Written = { kind: string; payload: { rsvpId?: string; sequence?: number | null; until?: string } }

/** All emails in the order in which they were written. Their times are those of the transactions, which waited in between. */
async function written(): Promise<Written[]> {
  return db().$queryRaw<Written[]>`
    SELECT m."kind", m."payload" FROM "OutgoingMail" m JOIN graphile_worker.jobs j ON j.key = 'mail:' || m."id"
     ORDER BY j.id`
}

/**
 * What must hold whenever no one acts: no seats free for a party that waits, and emails that told each guest, step by
 * step, where they stand.
 */
async function check(event: Event): Promise<void> {
  const left = await transaction((tx) => lockSeats(tx, event.id))
  expect(left?.plan.queue.length).toBeGreaterThan(0)
  expect(left && computeWaitlistPromotions(left.plan, left.now)).toEqual({ seated: [], offered: [], expired: [] })
  for (const { capacity, taken } of Object.values(left?.plan.pools ?? {}))
    expect(taken).toBeLessThanOrEqual(capacity ?? 0)

  const rsvps = await db().rsvp.findMany({ where: { eventId: event.id } })
  expect(rsvps).toHaveLength(people)
  const mails = Map.groupBy(await written(), ({ payload }) => payload.rsvpId)
  for (const { id, status, sequence, offeredUntil } of rsvps) {
    const theirs = mails.get(id) ?? []
    let told: Told = 'nothing'
    let highest = -1
    for (const { kind, payload } of theirs) {
      const says = meaning[kind]
      expect(says?.to, `${kind} to someone who knows of "${told}"`).toContain(told)
      told = says?.now ?? told
      // Calendars ignore a message unless its SEQUENCE is higher than the last one.
      if (typeof payload.sequence !== 'number') continue
      expect(payload.sequence).toBeGreaterThan(highest)
      highest = payload.sequence
    }
    expect(told).toBe(status)
    if (status === 'going') expect(highest).toBe(sequence)
    if (offeredUntil) expect(theirs.map(({ payload }) => payload.until)).toContain(offeredUntil.toISOString())
  }
}

/** Looks again and again, until `work` is done, whether more seats are taken than there are. */
async function watched<T>(event: Event, work: Promise<T>): Promise<T> {
  let busy = true
  const watch = async () => {
    for (; busy; await wait(300)) {
      const where = { eventId: event.id, status: 'going' as const }
      const rows = await retryDuringOutage(() => db().rsvp.findMany({ where, select: { mode: true, plusOnes: true } }))
      for (const [mode, most] of Object.entries(seats))
        expect(
          rows.filter((rsvp) => rsvp.mode === mode).reduce((sum, { plusOnes }) => sum + 1 + plusOnes, 0),
        ).toBeLessThanOrEqual(most)
    }
  }
  const watching = watch()
  try {
    return await work
  } finally {
    busy = false
    await watching
  }
}

const acts: [RsvpAction, ...RsvpAction[]] = [
  { action: 'cancel' },
  { action: 'undo' },
  { action: 'switch', mode: 'online', wait: true },
  { action: 'switch', mode: 'in-person', wait: true },
  { action: 'switch', mode: 'online', wait: false },
  { action: 'party', plusOnes: 0 },
  { action: 'party', plusOnes: 2 },
]

const when = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'America/Los_Angeles' }
const times = { startsAt: new Date('2099-07-10T01:00:00Z'), endsAt: new Date('2099-07-10T02:00:00Z') }
const place = {
  plusOnes: 2,
  mode: 'hybrid',
  place: 'Back room',
  separateSeats: true,
  joinUrl: 'https://example.org/room',
}

it('never overbooks, leaves no seats free for a party that waits, and tells each guest where they stand', async () => {
  const chance = new Chance(Number(process.env.PROPERTY_SEED ?? 1))
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ ...when, ...times, ...place, capacity: seats['in-person'], onlineSeats: seats.online })
  const links = await aCrowd(event, () => ({
    mode: chance.of(['in-person', 'online']),
    plusOnes: chance.between(0, 2),
  }))
  const allowed = ['ok', 'seats-taken', 'not-confirmed', 'no-offer']
  const send = async (link: string, act: RsvpAction) =>
    expect(allowed).toContain(codeOf(await retryDuringOutage(() => actByRsvpLink(visitor, link, act, 'a test'))))
  // Everyone confirms, and some do something else while the others still do.
  const first = links
    .flatMap((link, at) => [
      { link, act: { action: 'confirm' } as RsvpAction, at },
      ...(chance.is(0.15) ? [1, 2].map(() => ({ link, act: chance.of(acts), at: at + chance.between(5, 100) })) : []),
    ])
    .toSorted((one, other) => one.at - other.at)
  const sent = first.map(({ link, act }) => send(link, act))
  /** Fewer seats cost no one theirs, so they must not count as overbooked: the last edit restores them. */
  const changeSeats = async () => {
    for (const [edit, fewer] of [5, 3, 0].entries()) {
      await sent[50 * (edit + 1)]
      const { revision } = await retryDuringOutage(() => db().event.findUniqueOrThrow({ where: { id: event.id } }))
      const count = { capacity: seats['in-person'] - fewer, onlineSeats: seats.online - fewer }
      const input = eventBody.parse({ title: event.title, ...when, ...place, ...count })
      expect(codeOf(await retryDuringOutage(() => editEvent(olga, event.id, revision, input)))).toBe('ok')
    }
  }
  await watched(event, Promise.all([...sent, changeSeats()]))
  await check(event)

  // The last day: seats are offered. Some accept, and for the others the deadline passes.
  await db().event.update({
    where: { id: event.id },
    data: { startsAt: fromNow(10 * hour), endsAt: fromNow(11 * hour) },
  })
  // Who has a seat depends on the race above, so the guests that chance picks below may free none.
  const leaving = await db().rsvp.findFirstOrThrow({
    where: { status: 'going' },
    orderBy: { plusOnes: 'desc' },
    include: { person: true },
  })
  await send(linkOf(event, leaving.id, leaving.person.email ?? ''), { action: 'cancel' })
  const passDeadlines = async () => {
    for (let round = 0; round < 4; round++) {
      const open = await retryDuringOutage(() =>
        db().rsvp.findMany({ where: { offeredUntil: { not: null } }, orderBy: { id: 'asc' } }),
      )
      const ids = open.filter(() => chance.is(0.5)).map(({ id }) => id)
      await retryDuringOutage(() =>
        db().rsvp.updateMany({
          where: { id: { in: ids }, offeredUntil: { not: null } },
          data: { offeredUntil: fromNow(-1) },
        }),
      )
      await retryDuringOutage(() => workers['reconcile-seats']({ eventId: event.id }, { attempt: 1, last: false }))
    }
  }
  const last = links.map(async (link) => {
    if (!chance.is(0.15)) return
    await send(link, chance.of(acts))
    await send(link, { action: 'accept' })
  })
  await watched(event, Promise.all([...last, passDeadlines()]))
  await workers['reconcile-seats']({ eventId: event.id }, { attempt: 1, last: false })
  await check(event)
  expect(await outbox('seat-offered')).not.toEqual([])
}, 300_000)
