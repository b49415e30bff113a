import { afterEach, expect, it, vi } from 'vitest'
import { refreshWhileOnline } from '#components/ui/refresh-while-online.ts'

afterEach(() => {
  vi.clearAllTimers()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function anOpenPage(isOutsider = false) {
  vi.useFakeTimers()
  const fetch = vi.fn(async () => ({ ok: true, json: async (): Promise<unknown> => ({ now: 1 }) }))
  const refresh = vi.fn()
  vi.stubGlobal('fetch', fetch)
  const stop = refreshWhileOnline(refresh, { intervalMs: 1_000, maxTimes: 2, isOutsider })
  return { fetch, refresh, stop }
}

it('refreshes only when the server answers, and counts only those times', async () => {
  const { fetch, refresh } = anOpenPage()
  fetch.mockRejectedValueOnce(new TypeError('offline'))
  fetch.mockResolvedValueOnce({ ok: false, json: async () => ({}) })
  fetch.mockResolvedValueOnce({ ok: true, json: async () => JSON.parse('<html>Sign in to this Wi-Fi') })
  await vi.advanceTimersByTimeAsync(3_000)
  expect(refresh).not.toHaveBeenCalled()

  await vi.advanceTimersByTimeAsync(60_000)
  expect(refresh).toHaveBeenCalledTimes(2)
})

it('does not refresh a page that was left while it asked the server', async () => {
  const { fetch, refresh, stop } = anOpenPage()
  vi.advanceTimersByTime(1_000)
  stop()

  await vi.advanceTimersByTimeAsync(60_000)
  expect(fetch).toHaveBeenCalledOnce()
  expect(refresh).not.toHaveBeenCalled()
})

it('asks for an outsider’s own page instead of the API', async () => {
  const { fetch, refresh } = anOpenPage(true)
  vi.stubGlobal('location', { href: 'https://example.org/j/token' })
  await vi.advanceTimersByTimeAsync(1_000)

  expect(fetch.mock.calls).toEqual([['https://example.org/j/token', expect.objectContaining({ method: 'HEAD' })]])
  expect(refresh).toHaveBeenCalledOnce()
})
