import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createSessionLookupBatcher } from '#domains/board/live/batched-session-lookups'
import type { Id } from '#domains/board/model/state'
import type { Identity } from '#domains/board/store/identities'

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

const memberOf = (sessionId: Id): Identity => ({
  personId: `person of ${sessionId}`,
  name: sessionId,
  organizer: false,
  moderator: false,
  going: false,
  nameHidden: false,
})

/** Counts the queries. Sessions that end in `x` are expired. */
function reading() {
  const groups: number[] = []
  const identify = createSessionLookupBatcher(async (_, sessionIds) => {
    groups.push(sessionIds.length)
    return new Map(sessionIds.filter((id) => !id.endsWith('x')).map((id) => [id, memberOf(id)]))
  })
  return { groups, identify }
}

/** Makes this many sessions ask, one after another. */
async function come(identify: ReturnType<typeof createSessionLookupBatcher>, count: number, gapMs: number) {
  const asked: Promise<Identity | null>[] = []
  for (let at = 0; at < count; at++) {
    asked.push(identify('board', `session ${at}`))
    await vi.advanceTimersByTimeAsync(gapMs)
  }
  await vi.runAllTimersAsync()
  return Promise.all(asked)
}

it('reads a crowd that reconnects within milliseconds in groups, not one by one', async () => {
  const few = reading()
  await come(few.identify, 10, 5)
  const { groups, identify } = reading()
  const found = await come(identify, 1_000, 5)
  expect(found.map((who) => who?.name)).toEqual(Array.from({ length: 1_000 }, (_, at) => `session ${at}`))
  // They arrive over five seconds. Once the crowd is recognized, each group takes half a second.
  expect(groups.length).toBeLessThan(20)
  expect(few.groups.length).toBeGreaterThan(1)
})

it('answers a single client quickly, even right after all readers were checked', async () => {
  const { groups, identify } = reading()
  const all = Promise.all(Array.from({ length: 500 }, (_, at) => identify('board', `reader ${at}`)))
  await vi.runAllTimersAsync()
  expect((await all).length).toBe(500)
  const late = identify('board', 'late')
  await vi.advanceTimersByTimeAsync(15)
  expect(groups).toEqual([500, 1])
  expect(await late).toMatchObject({ name: 'late' })
  await vi.advanceTimersByTimeAsync(10_000)
  void identify('board', 'alone')
  await vi.advanceTimersByTimeAsync(4)
  expect(groups).toEqual([500, 1, 1])
})

it('answers a client that asks repeatedly as quickly as the first time', async () => {
  const { groups, identify } = reading()
  const waits: number[] = []
  for (let at = 0; at < 25; at++) {
    const begun = performance.now()
    const found = identify('board', 'one')
    await vi.advanceTimersToNextTimerAsync()
    expect(await found).toMatchObject({ name: 'one' })
    waits.push(performance.now() - begun)
    await vi.advanceTimersByTimeAsync(20)
  }
  expect(groups).toHaveLength(25)
  expect(Math.max(...waits)).toBeLessThan(5)
})

it('answers null for guests without a query, and for expired sessions; asks once per session', async () => {
  const { groups, identify } = reading()
  expect(await identify('board', null)).toBeNull()
  const twice = [identify('board', 'gone x'), identify('board', 'gone x')]
  await vi.runAllTimersAsync()
  expect(await Promise.all(twice)).toEqual([null, null])
  expect(groups).toEqual([1])
})

it('fails for everyone who asked while the database is unreachable, and tries again for the next', async () => {
  const read = vi.fn().mockRejectedValueOnce(new Error('away')).mockResolvedValue(new Map())
  const identify = createSessionLookupBatcher(read)
  const [one, other] = [identify('board', 'one'), identify('board', 'other')]
  const told = Promise.all([expect(one).rejects.toThrow('away'), expect(other).rejects.toThrow('away')])
  await vi.runAllTimersAsync()
  await told
  const next = identify('board', 'one')
  await vi.runAllTimersAsync()
  expect(await next).toBeNull()
})
