import { afterEach, expect, it, vi } from 'vitest'
import { keepScreenOn } from '#components/board/call/screen-wake-lock.ts'

afterEach(() => vi.unstubAllGlobals())

/** A browser that, like Safari, keeps the screen on only after a tap. */
function aPhone() {
  const page = Object.assign(new EventTarget(), { visibilityState: 'visible' })
  const locks: { released: boolean }[] = []
  let tapped = false
  const request = async () => {
    if (!tapped) throw new Error('NotAllowedError')
    const lock = { released: false, release: async () => Object.assign(lock, { released: true }) }
    locks.push(lock)
    return lock
  }
  vi.stubGlobal('document', page)
  vi.stubGlobal('navigator', { wakeLock: { request } })
  const settled = () => new Promise(setImmediate)
  return {
    held: async () => settled().then(() => locks.filter(({ released }) => !released).length),
    tap(): void {
      tapped = true
      page.dispatchEvent(new Event('pointerup'))
    },
    turn(visibilityState: 'visible' | 'hidden'): void {
      if (visibilityState === 'hidden') for (const lock of locks) lock.released = true
      Object.assign(page, { visibilityState }).dispatchEvent(new Event('visibilitychange'))
    },
  }
}

it('asks again after a tap and when the page is back, and holds one lock at most', async () => {
  const { held, tap, turn } = aPhone()
  const stop = keepScreenOn()
  expect(await held()).toBe(0)
  tap()
  tap()
  expect(await held()).toBe(1)
  turn('hidden')
  expect(await held()).toBe(0)
  turn('visible')
  expect(await held()).toBe(1)
  stop()
  tap()
  expect(await held()).toBe(0)
})

it('lets go of a lock that is granted after the end', async () => {
  const { held, tap } = aPhone()
  tap()
  keepScreenOn()()
  expect(await held()).toBe(0)
})
