import { afterEach, expect, it, vi } from 'vitest'
import { watchEventTime } from '#components/events/watch-event-time.ts'

afterEach(() => {
  vi.clearAllTimers()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function anOpenPage(dueInMs: number, live: boolean, isOutsider = false) {
  vi.useFakeTimers()
  const event = { status: 'published', overAt: '2027-01-14T19:00:00.000Z' }
  const tab = { visibilityState: 'visible' }
  const fetch = vi.fn(async () => ({ ok: true, status: 200, json: async () => event }))
  const refresh = vi.fn()
  vi.stubGlobal('document', tab)
  vi.stubGlobal('fetch', fetch)
  watchEventTime({ slug: 'tea', overAt: event.overAt, dueInMs, live, isOutsider }, refresh)
  return { event, tab, fetch, refresh }
}

it('asks nothing until the meeting opens, and then refreshes, also in a hidden tab', async () => {
  const { tab, fetch, refresh } = anOpenPage(60_000, false)
  tab.visibilityState = 'hidden'
  await vi.advanceTimersByTimeAsync(59_000)
  expect(fetch).not.toHaveBeenCalled()

  await vi.advanceTimersByTimeAsync(1_000)
  expect(refresh).toHaveBeenCalledOnce()
})

it('notices that the board was closed as soon as the tab is visible again', async () => {
  const { event, tab, refresh } = anOpenPage(3_600_000, true)
  await vi.advanceTimersByTimeAsync(60_000)
  tab.visibilityState = 'hidden'
  event.overAt = '2027-01-14T18:40:00.000Z'
  await vi.advanceTimersByTimeAsync(60_000)
  expect(refresh).not.toHaveBeenCalled()

  tab.visibilityState = 'visible'
  await vi.advanceTimersByTimeAsync(1_000)
  expect(refresh).toHaveBeenCalledOnce()
})

it('notices that the event has moved to another day', async () => {
  const { event, fetch, refresh } = anOpenPage(3_600_000, true)
  fetch.mockResolvedValue({ ok: false, status: 404, json: async () => event })
  await vi.advanceTimersByTimeAsync(15_000)
  expect(refresh).toHaveBeenCalledOnce()
})

it('waits for a connection before it refreshes at the end', async () => {
  const { fetch, refresh } = anOpenPage(5_000, true)
  fetch.mockRejectedValueOnce(new TypeError('offline'))
  await vi.advanceTimersByTimeAsync(5_000)
  expect(refresh).not.toHaveBeenCalled()

  await vi.advanceTimersByTimeAsync(15_000)
  expect(refresh).toHaveBeenCalledOnce()
})

it('goes by the clock for an outsider, and then only checks that the page can be loaded', async () => {
  const { fetch, refresh } = anOpenPage(60_000, true, true)
  vi.stubGlobal('location', { href: 'https://example.org/j/token' })
  fetch.mockRejectedValueOnce(new TypeError('offline'))
  await vi.advanceTimersByTimeAsync(59_000)
  expect(fetch).not.toHaveBeenCalled()

  await vi.advanceTimersByTimeAsync(1_000)
  expect(refresh).not.toHaveBeenCalled()

  await vi.advanceTimersByTimeAsync(15_000)
  expect(fetch).toHaveBeenLastCalledWith('https://example.org/j/token', expect.objectContaining({ method: 'HEAD' }))
  expect(refresh).toHaveBeenCalledOnce()
})
