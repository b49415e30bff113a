import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checkEventAcceptsRsvps } from '#domains/events/rules'
import {
  computeWaitlistPromotions,
  decideSeatStatus,
  freedSeatPolicyOf,
  freeSeats,
  type Pool,
  type SeatPlan,
  selectPartiesToSeat,
  statusAfterUndo,
  type WaitingParty,
} from '#domains/events/seats-and-waitlist/rules'
import { seatOfferDeadlineOf } from '#domains/events/seats-and-waitlist/rules-offer-deadline'

const now = new Date('2026-11-20T12:00:00Z')
const hour = 3_600_000
const inHours = (hours: number) => new Date(now.getTime() + hours * hour)
const [soon, later] = [inHours(48), inHours(49)]

const seats = fc.record({
  capacity: fc.option(fc.integer({ min: 1, max: 12 })),
  taken: fc.integer({ min: 0, max: 15 }),
})

const waitingIn = (...pools: Pool[]) =>
  fc.uniqueArray(
    fc
      .record({
        id: fc.uuid(),
        pool: fc.constantFrom(...pools),
        size: fc.integer({ min: 1, max: 4 }),
        seated: fc.boolean(),
      })
      .map(({ seated, ...waiting }): WaitingParty => {
        const other = pools.find((pool) => pool !== waiting.pool) ?? null
        return { ...waiting, from: seated ? other : null, offeredUntil: null }
      }),
    { maxLength: 15, selector: ({ id }) => id },
  )

const standing = {
  startsAt: fc.constant(soon),
  status: fc.constantFrom('draft' as const, 'published' as const, 'cancelled' as const),
  overAt: fc.constantFrom(later, new Date(now.getTime() - hour)),
}

const unapproved = fc.integer({ min: 0, max: 2 })

const open = { status: 'published' as const, unapproved: 0, startsAt: soon, overAt: later }

/** Plans with one pool, and with seats in person and online. Those who switch have seats to give up. */
const plans: fc.Arbitrary<SeatPlan> = fc.oneof(
  fc.record({ ...standing, pools: fc.record({ all: seats }), queue: waitingIn('all'), unapproved }),
  fc
    .record({
      ...standing,
      pools: fc.record({ 'in-person': seats, online: seats }),
      queue: waitingIn('in-person', 'online'),
      unapproved,
    })
    .map((plan) => {
      const held = (pool: Pool) =>
        plan.queue.filter(({ from }) => from === pool).reduce((sum, { size }) => sum + size, 0)
      const more = (pool: 'in-person' | 'online') => ({
        ...plan.pools[pool],
        taken: plan.pools[pool].taken + held(pool),
      })
      return { ...plan, pools: { 'in-person': more('in-person'), online: more('online') } }
    }),
)

/** The plan after these guests got their seats. */
function settled(plan: SeatPlan, moved: readonly WaitingParty[]): SeatPlan {
  const change = (pool: Pool) =>
    moved.reduce((sum, { pool: to, from, size }) => sum + (to === pool ? size : 0) - (from === pool ? size : 0), 0)
  const pools = Object.fromEntries(
    Object.entries(plan.pools).map(([pool, { capacity, taken }]) => [
      pool,
      { capacity, taken: taken + change(pool as Pool) },
    ]),
  )
  return { ...plan, pools, queue: plan.queue.filter((waiting) => !moved.includes(waiting)) }
}

const limits = ({ pools }: SeatPlan) =>
  Object.values(pools).map(({ capacity, taken }) => Math.max(taken, capacity ?? Number.POSITIVE_INFINITY))

describe('seats', () => {
  it('never exceed the capacity', async () => {
    await fc.assert(
      fc.property(plans, (plan) => {
        const after = Object.values(settled(plan, computeWaitlistPromotions(plan, now).seated).pools)
        for (const [at, limit] of limits(plan).entries()) expect(after[at]?.taken).toBeLessThanOrEqual(limit)
      }),
    )
  })

  it('are assigned idempotently', async () => {
    await fc.assert(
      fc.property(plans, (plan) => {
        expect(
          computeWaitlistPromotions(settled(plan, computeWaitlistPromotions(plan, now).seated), now).seated,
        ).toEqual([])
      }),
    )
  })

  it('never stay free while someone waits whom they fit', async () => {
    await fc.assert(
      fc.property(plans, (plan) => {
        const moved = computeWaitlistPromotions(plan, now).seated
        const next = settled(plan, moved)
        if (checkEventAcceptsRsvps(plan, now).ok)
          expect(next.queue.filter(({ pool, size }) => size <= freeSeats(next, pool))).toEqual([])
        else expect(moved).toEqual([])
      }),
    )
  })

  it('go to the waitlist in order if everyone needs one', async () => {
    await fc.assert(
      fc.property(plans, (plan) => {
        const alone = { ...plan, queue: plan.queue.map((waiting) => ({ ...waiting, size: 1, from: null })) }
        const moved = computeWaitlistPromotions(alone, now).seated
        for (const pool of Object.keys(plan.pools)) {
          const queue = alone.queue.filter((waiting) => waiting.pool === pool)
          const seated = moved.filter((waiting) => waiting.pool === pool)
          expect(seated).toEqual(queue.slice(0, seated.length))
        }
      }),
    )
  })

  it('go to new guests only if they are free and fit no one who waits', async () => {
    await fc.assert(
      fc.property(plans, fc.integer({ min: 1, max: 4 }), (plan, size) => {
        for (const pool of Object.keys(plan.pools) as Pool[]) {
          const free = freeSeats(plan, pool)
          const first = plan.queue.find((waiting) => waiting.pool === pool && waiting.size <= free)
          expect(decideSeatStatus(plan, { pool, size }, now) === 'going').toBe(size <= free && !first)
        }
      }),
    )
  })

  it('stay consistent over random sequences of RSVPs and cancellations', async () => {
    const steps = fc.array(fc.constantFrom('come', 'leave', 'settle'), { maxLength: 60 })
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5 }), steps, (capacity, acts) => {
        let plan: SeatPlan = { ...open, pools: { all: { capacity, taken: 0 } }, queue: [] }
        const add = (change: number) => {
          plan = { ...plan, pools: { all: { capacity, taken: (plan.pools.all?.taken ?? 0) + change } } }
        }
        for (const [index, act] of acts.entries()) {
          if (act === 'come') {
            const guest = { id: String(index), pool: 'all' as const, size: 1, from: null, offeredUntil: null }
            if (decideSeatStatus(plan, guest, now) === 'going') add(1)
            else plan = { ...plan, queue: [...plan.queue, guest] }
          }
          if (act === 'leave' && freeSeats(plan, 'all') < capacity) add(-1)
          plan = settled(plan, computeWaitlistPromotions(plan, now).seated)
          const free = freeSeats(plan, 'all')
          expect(free).toBeLessThanOrEqual(capacity)
          expect(plan.pools.all?.taken).toBeLessThanOrEqual(capacity)
          expect(plan.queue.length === 0 || free === 0).toBe(true)
        }
      }),
    )
  })
})

it('give a switch away in turn: the first whom the seats of either kind fit goes first', () => {
  const full = { capacity: 2, taken: 2 }
  const waits = (id: string, pool: Pool, size: number, from: Pool | null = null) => ({
    id,
    pool,
    size,
    from,
    offeredUntil: null,
  })
  const plan: SeatPlan = {
    ...open,
    pools: { 'in-person': full, online: { capacity: 2, taken: 1 } },
    queue: [
      waits('three', 'online', 3),
      waits('first', 'in-person', 1),
      waits('switch', 'online', 1, 'in-person'),
      waits('last', 'in-person', 1),
    ],
  }
  expect(computeWaitlistPromotions(plan, now).seated.map(({ id }) => id)).toEqual(['switch', 'first'])
})

describe('on the last day', () => {
  const waits = (id: string, size = 1, offeredUntil: Date | null = null): WaitingParty => ({
    ...{ id, pool: 'all', size, from: null, offeredUntil },
  })
  const planAt = (hours: number, taken: number, queue: readonly WaitingParty[]): SeatPlan => ({
    ...{ status: 'published', unapproved: 0, startsAt: inHours(hours), overAt: inHours(hours + 1) },
    ...{ pools: { all: { capacity: 4, taken } }, queue },
  })
  const movesAt = (...plan: Parameters<typeof planAt>) => {
    const moves = computeWaitlistPromotions(planAt(...plan), now)
    return Object.fromEntries(Object.entries(moves).map(([what, who]) => [what, who.map(({ id }) => id).join(' ')]))
  }

  it.each([
    [24.1, 'given'],
    [24, 'offered'],
    [2.1, 'offered'],
    [2, 'given-late'],
    [0.1, 'given-late'],
    [0, 'left-free'],
    [-1, 'left-free'],
  ])('%d hours before the start, a seat is %s', (hours, stage) =>
    expect(freedSeatPolicyOf(inHours(hours), now)).toBe(stage),
  )

  it('offers free seats for 4 hours, or until 2 hours before the start', () => {
    const deadline = (at: string, startsAt: string, timeZone = 'UTC') =>
      seatOfferDeadlineOf({ startsAt: new Date(startsAt), timeZone }, new Date(at))
    expect(deadline('2027-01-13T09:07Z', '2027-01-13T18:00Z')).toEqual(new Date('2027-01-13T13:07Z'))
    expect(deadline('2027-01-13T13:00Z', '2027-01-13T18:00Z')).toEqual(new Date('2027-01-13T16:00Z'))
    // The night does not count, also when clocks change in it.
    expect(deadline('2027-01-12T18:00Z', '2027-01-13T18:00Z')).toEqual(new Date('2027-01-12T22:00Z'))
    expect(deadline('2027-01-12T21:10Z', '2027-01-13T18:00Z')).toEqual(new Date('2027-01-13T11:10Z'))
    expect(deadline('2027-01-12T23:00Z', '2027-01-13T09:00Z')).toEqual(new Date('2027-01-13T07:00Z'))
    expect(deadline('2027-01-13T02:03+05:45', '2027-01-13T18:00+05:45', 'Asia/Kathmandu')).toEqual(
      new Date('2027-01-13T12:00+05:45'),
    )
    expect(deadline('2027-03-13T23:00-08:00', '2027-03-14T18:00-07:00', 'America/Los_Angeles')).toEqual(
      new Date('2027-03-14T12:00-07:00'),
    )
    expect(movesAt(20, 2, [waits('three', 3), waits('one'), waits('two', 2), waits('last')])).toEqual({
      ...{ seated: '', offered: 'one last', expired: '' },
    })
  })

  it('passes on the seats of an offer that ended, and holds those of the others', () => {
    const queue = [waits('late', 1, now), waits('held', 1, inHours(1)), waits('next'), waits('last')]
    expect(movesAt(20, 4, queue)).toEqual({ seated: '', offered: 'next', expired: 'late' })
  })

  it('turns an offer that is open two hours before the start into a seat, also if the job is late', () => {
    for (const hours of [2, 1, -0.1])
      expect(movesAt(hours, 4, [waits('open', 1, inHours(hours - 2)), waits('next')])).toEqual({
        seated: 'open',
        offered: '',
        expired: '',
      })

    const missed = [waits('missed', 1, inHours(-0.1)), waits('next')]
    expect(movesAt(2, 4, missed)).toEqual({ seated: 'next', offered: '', expired: 'missed' })
    expect(movesAt(2, 4, [{ ...waits('switch', 1, now), from: 'online' }])).toEqual({
      seated: '',
      offered: '',
      expired: 'switch',
    })
  })

  it('seats those with an offer at once if the event moves to a later day', () => {
    expect(movesAt(30, 4, [waits('first'), waits('held', 1, inHours(1))])).toMatchObject({
      seated: 'held',
      offered: '',
    })
  })

  it('gives seats to guests who ask for what is free or offered to them', () => {
    const queue = [waits('held', 2, inHours(1)), waits('three', 3), waits('asks')]
    const askedBy = (id: string, hours: number) =>
      computeWaitlistPromotions(planAt(hours, 3, queue), now, [id]).seated.map((one) => one.id)
    expect([askedBy('held', 20), askedBy('asks', 20), askedBy('asks', 1), askedBy('three', 20)]).toEqual([
      ...[['held'], ['asks'], ['held', 'asks'], []],
    ])
  })

  it('seats the first party that fits in the last 2 hours, and no one unasked after the start', () => {
    const queue = [waits('three', 3), waits('two', 2), waits('one')]
    expect(movesAt(1, 2, queue)).toEqual({ seated: 'two', offered: '', expired: '' })
    expect(movesAt(-0.5, 2, queue)).toEqual({ seated: '', offered: '', expired: '' })
    expect(decideSeatStatus(planAt(-0.5, 2, queue), waits('new'), now)).toBe('going')
  })

  it('switches no one unasked in the last 2 hours, and keeps no seat for them', () => {
    const caller: WaitingParty = { ...waits('caller'), pool: 'in-person', from: 'online' }
    const pools = { 'in-person': { capacity: 1, taken: 0 }, online: { capacity: 1, taken: 1 } }
    const plan = { ...planAt(1, 0, [caller]), pools }

    expect(computeWaitlistPromotions(plan, now).seated).toEqual([])
    expect(computeWaitlistPromotions(plan, now, ['caller']).seated).toEqual([caller])
    expect(decideSeatStatus(plan, { pool: 'in-person', size: 1 }, now)).toBe('going')
  })

  it('gives seats back on undo ahead of someone who waits only after the start', () => {
    const back = (hours: number, taken: number, awaitsApproval = false) => {
      const rsvp = { mode: null, plusOnes: 1, awaitsApproval }
      return statusAfterUndo({ event: { separateSeats: false }, plan: planAt(hours, taken, [waits('one')]), now }, rsvp)
    }
    expect([back(0, 2), back(0, 3), back(2, 2), back(3, 2)]).toEqual([
      'going',
      'waitlisted',
      'waitlisted',
      'waitlisted',
    ])
    expect(back(0, 2, true)).toBe('waitlisted')
  })

  it('seats several guests in turn, and lets those on the waitlist go first', () => {
    const inTurn = (...[taken, queue]: [number, readonly WaitingParty[]]) =>
      selectPartiesToSeat(
        planAt(1, taken, queue),
        [waits('three', 3), waits('two', 2), waits('one'), waits('last')],
        now,
      ).map(({ id }) => id)
    expect(inTurn(2, [])).toEqual(['two'])
    expect(inTurn(1, [waits('before', 4)])).toEqual(['three'])
    expect(inTurn(1, [waits('before')])).toEqual([])
  })

  it('lets new guests have free seats that fit no one who waits', () => {
    expect(
      decideSeatStatus(planAt(1, 3, [waits('held', 1, inHours(1)), waits('two', 2)]), { pool: 'all', size: 1 }, now),
    ).toBe('going')
    expect(decideSeatStatus(planAt(1, 3, [waits('one')]), { pool: 'all', size: 1 }, now)).toBe('waitlisted')
  })
})
