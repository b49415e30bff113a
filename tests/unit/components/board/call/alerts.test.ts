import { afterEach, describe, expect, it, vi } from 'vitest'
import {
  findTimerAlertDueBetween,
  hasBackgroundAlerts,
  isAlertEnabled,
  isRefusedDespitePermission,
  playAlerts,
  setAlertEnabled,
  subscribeToAlertSettings,
} from '#components/board/call/alerts.ts'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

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
    expect(isRefusedDespitePermission('notification')).toBe(false)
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
    expect(isRefusedDespitePermission('notification')).toBe(true)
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
    vi.stubGlobal('document', { visibilityState: 'visible', hasFocus: () => true })
    playAlerts('zero', 'Tea')
    expect(shown).toEqual([])
    playAlerts('zero', 'Tea', true)
    expect(shown).toEqual(['Time’s up'])
  })
})

describe('a notification', () => {
  it('also shows while the page is visible behind another app, and a click brings the board forward', async () => {
    aBrowser('granted')
    await setAlertEnabled('notification', true)
    const made: { onclick?: () => void; close: () => void }[] = []
    vi.stubGlobal(
      'Notification',
      class {
        close = vi.fn()
        constructor() {
          made.push(this)
        }
      },
    )
    vi.stubGlobal('document', { visibilityState: 'visible', hasFocus: () => false })
    vi.stubGlobal('window', { focus: vi.fn() })
    playAlerts('turn', 'Tea')
    made[0]?.onclick?.()
    expect(window.focus).toHaveBeenCalledOnce()
    expect(made[0]?.close).toHaveBeenCalledOnce()
  })
})

it('drops the chimes that the browser blocked for over a second', async () => {
  aBrowser('granted')
  vi.useFakeTimers()
  const click = Promise.withResolvers<void>()
  const startTone = vi.fn()
  vi.stubGlobal(
    'AudioContext',
    class {
      currentTime = 0
      resume = () => click.promise
      createOscillator = () => ({ frequency: {}, connect: (next: unknown) => next, start: startTone, stop: vi.fn() })
      createGain = () => ({
        gain: { setValueAtTime: vi.fn(), exponentialRampToValueAtTime: vi.fn() },
        connect: vi.fn(),
      })
    },
  )
  // The module keeps the audio context of an earlier test.
  vi.resetModules()
  const alerts = await import('#components/board/call/alerts.ts')
  await alerts.setAlertEnabled('sound', true)

  alerts.playAlerts('zero', 'Tea')
  vi.advanceTimersByTime(1_001)
  alerts.playAlerts('minute', 'Naps')
  click.resolve()
  await click.promise

  // The two tones of one ding.
  expect(startTone).toHaveBeenCalledTimes(2)
})
