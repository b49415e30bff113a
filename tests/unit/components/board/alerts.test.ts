import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createAlertScheduler, type WatchedTimer } from '#components/board/dialogs/alert-scheduler.ts'
import {
  findTimerAlertDueBetween,
  hasBackgroundAlerts,
  isAlertEnabled,
  playAlerts,
  setAlertEnabled,
  subscribeToAlertSettings,
} from '#components/board/live/alerts.ts'

afterEach(() => vi.unstubAllGlobals())

describe('the moments to notify someone', () => {
  it.each([
    [61, 60, 300, 'minute'],
    [75, 55, 300, 'minute'],
    [61, 60, 90, null],
    [60, 59, 300, null],
    [300, 45, 300, null],
    [1, 0, 300, 'zero'],
    [30, 0, 60, 'zero'],
    [0, 0, 300, null],
    [0, 180, 180, null],
  ] as const)('from %i to %i seconds left of %i: %s', (before, now, length, moment) => {
    expect(findTimerAlertDueBetween(before, now, length)).toBe(moment)
  })
})

/** A browser that stores values, vibrates, and answers a permission request. */
function aBrowser(permission: string, onShow: () => void = () => undefined) {
  const kept = new Map<string, string>()
  const vibrate = vi.fn()
  const shown: string[] = []
  const Notification = Object.assign(
    class {
      constructor(title: string) {
        onShow()
        shown.push(title)
      }
      close(): void {
        shown.pop()
      }
    },
    { requestPermission: async () => permission },
  )
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
  })
  vi.stubGlobal('navigator', { vibrate, maxTouchPoints: 5 })
  vi.stubGlobal('Notification', Notification)
  vi.stubGlobal('isSecureContext', true)
  vi.stubGlobal('document', { visibilityState: 'hidden' })
  return { vibrate, shown }
}

describe('signals', () => {
  it('are off until someone turns each one on', async () => {
    const { vibrate, shown } = aBrowser('granted')
    playAlerts('zero', 'Tea')
    expect([vibrate.mock.calls.length, shown.length, hasBackgroundAlerts()]).toEqual([0, 0, false])
    expect(await setAlertEnabled('vibration', true)).toBe(true)
    playAlerts('zero', 'Tea')
    expect([vibrate.mock.calls.length, shown, hasBackgroundAlerts()]).toEqual([1, [], false])
    expect(await setAlertEnabled('notification', true)).toBe(true)
    playAlerts('minute', 'Tea')
    expect([vibrate.mock.calls.length, shown, hasBackgroundAlerts()]).toEqual([2, ['One minute left'], true])
    await setAlertEnabled('vibration', false)
    playAlerts('zero', 'Tea')
    expect([vibrate.mock.calls.length, shown.length]).toEqual([2, 2])
  })

  it('notify the rest of the page when one is turned on or off', async () => {
    aBrowser('denied')
    const heard = vi.fn()
    const stop = subscribeToAlertSettings(heard)
    await setAlertEnabled('vibration', true)
    await setAlertEnabled('notification', true)
    expect(heard).toHaveBeenCalledTimes(1)
    stop()
    await setAlertEnabled('vibration', false)
    expect(heard).toHaveBeenCalledTimes(1)
  })

  it('stay off without permission, or if the browser stores nothing', async () => {
    aBrowser('denied')
    expect(await setAlertEnabled('notification', true)).toBe(false)
    expect(isAlertEnabled('notification')).toBe(false)
    vi.stubGlobal('localStorage', undefined)
    expect(isAlertEnabled('sound')).toBe(false)
    expect(await setAlertEnabled('sound', true)).toBe(false)
  })
})

describe('signals in unusual browsers', () => {
  it('are refused if notifications always throw, and fail silently if they do so later', async () => {
    let throws = true
    const { shown } = aBrowser('granted', () => {
      if (throws) throw new TypeError('Illegal constructor.')
    })
    expect(await setAlertEnabled('notification', true)).toBe(false)
    expect(isAlertEnabled('notification')).toBe(false)
    throws = false
    expect(await setAlertEnabled('notification', true)).toBe(true)
    throws = true
    expect(() => playAlerts('zero', 'Tea')).not.toThrow()
    expect(shown).toEqual([])
  })

  it('activate sound with the tap that turns it on', async () => {
    aBrowser('granted')
    const resume = vi.fn(async () => undefined)
    vi.stubGlobal(
      'AudioContext',
      class {
        resume = resume
      },
    )
    expect(await setAlertEnabled('sound', false)).toBe(true)
    expect(resume).not.toHaveBeenCalled()
    const turned = setAlertEnabled('sound', true)
    // Before anything asynchronous: afterward the browser no longer counts it as a tap.
    expect(resume).toHaveBeenCalledOnce()
    expect(await turned).toBe(true)
  })

  it('are shown when tried, even while the page is visible', async () => {
    const { shown } = aBrowser('granted')
    await setAlertEnabled('notification', true)
    vi.stubGlobal('document', { visibilityState: 'visible' })
    playAlerts('zero', 'Tea')
    expect(shown).toEqual([])
    playAlerts('zero', 'Tea', true)
    expect(shown).toEqual(['Time’s up'])
  })
})

describe('notifying', () => {
  beforeEach(() => void vi.useFakeTimers({ now: 0 }))
  afterEach(() => void vi.useRealTimers())

  /** A clock that may turn out to be wrong, and what was notified when, in seconds. */
  function aCaller() {
    const called: [string, number][] = []
    let ahead = 0
    let told = (): void => undefined
    const clock = {
      now: () => Date.now() + ahead,
      subscribe: (hear: () => void) => {
        told = hear
        return () => undefined
      },
    }
    const caller = createAlertScheduler(clock, (moment) => called.push([moment, clock.now() / 1000]))
    const set = (ms: number): void => {
      ahead = ms
      told()
    }
    return { caller, called, set, timers: () => vi.getTimerCount() }
  }
  const until = (seconds: number | null, length = 300, id = 'box'): WatchedTimer => ({
    ...{ id, lengthMs: length * 1000 },
    endsAt: seconds === null ? null : seconds * 1000,
  })

  it('has an independent timer for each moment', () => {
    const { caller, called, timers } = aCaller()
    caller.watch(until(300))
    expect(timers()).toBe(2)
    vi.advanceTimersByTime(240_000)
    expect([called, timers()]).toEqual([[['minute', 240]], 1])
    vi.advanceTimersByTime(100_000)
    expect([called, timers()]).toEqual([
      [
        ['minute', 240],
        ['zero', 300],
      ],
      0,
    ])
  })

  it('follows extensions, pauses and early ends, and skips what was over before or is too short', () => {
    const { caller, called } = aCaller()
    caller.watch(until(-5))
    caller.watch(until(80, 80, 'short'))
    vi.advanceTimersByTime(30_000)
    expect(called).toEqual([])
    caller.watch(until(200, 300, 'next'))
    caller.watch(until(null, 300, 'next'))
    vi.advanceTimersByTime(270_000)
    expect(called).toEqual([])
    caller.watch(until(420, 300, 'next'))
    vi.advanceTimersByTime(70_000)
    expect(called).toEqual([['minute', 360]])
    caller.watch(until(369, 300, 'next'))
    expect(called).toEqual([
      ['minute', 360],
      ['zero', 370],
    ])
    caller.watch(until(369, 300, 'next'))
    vi.advanceTimersByTime(100_000)
    expect(called).toHaveLength(2)
  })

  it("goes by the server's time, even if that is corrected, and skips a minute in which the device slept", () => {
    const { caller, called, set } = aCaller()
    caller.watch(until(300))
    set(100_000)
    vi.advanceTimersByTime(140_000)
    expect(called).toEqual([['minute', 240]])
    caller.watch(until(600, 300, 'next'))
    vi.setSystemTime(460_000)
    vi.advanceTimersByTime(600_000)
    expect(called.map(([moment]) => moment)).toEqual(['minute', 'zero'])
    caller.stop()
  })
})
