import { describe, expect, it, vi } from 'vitest'
import { clockOffsetOf, createServerClock } from '#components/board/live/server-clock.ts'

const noon = Date.UTC(2026, 10, 12, 12)

describe('clockOffsetOf', () => {
  it('uses the middle of the fastest round trip', () => {
    const slow = { asked: 0, answered: 900, server: 5_900 }
    const quick = { asked: 2_000, answered: 2_020, server: 7_010 }
    expect(clockOffsetOf([slow, quick, { ...slow, asked: 3_000, answered: 3_500 }])).toBe(5_000)
  })

  it('is null without an answer', () => {
    expect(clockOffsetOf([])).toBeNull()
  })
})

describe('createServerClock', () => {
  it("shows the server's time on a device whose clock is ten minutes off", async () => {
    const local = () => noon - 600_000
    const clock = createServerClock(async () => noon, local, noon + 3_000)
    expect(clock.now()).toBe(noon + 3_000)
    await clock.measure()
    expect(clock.now()).toBe(noon)
  })

  it('updates what is shown if it was noticeably wrong', async () => {
    const clock = createServerClock(
      async () => noon,
      () => noon,
      noon + 2_000,
    )
    const told = vi.fn()
    clock.subscribe(told)
    await clock.measure()
    await clock.measure()
    expect(told).toHaveBeenCalledTimes(1)
  })

  it("measures again if the device's clock was changed", async () => {
    let lead = 0
    const ask = vi.fn(async () => noon)
    const clock = createServerClock(ask, () => noon + lead, noon)
    clock.checkDrift(noon + 400)
    expect(ask).not.toHaveBeenCalled()
    lead = 60_000
    clock.checkDrift(noon)
    await expect.poll(() => clock.now()).toBe(noon)
  })

  it('keeps the last value while the network is down', async () => {
    const clock = createServerClock(
      () => Promise.reject(new Error('away')),
      () => noon,
      noon + 50,
    )
    await clock.measure()
    expect(clock.now()).toBe(noon + 50)
  })
})
