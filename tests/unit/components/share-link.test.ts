import { afterEach, expect, it, vi } from 'vitest'
import { shareLink } from '#components/ui/share-link.ts'

const link = { title: 'Chat', url: 'https://example.org/events/chat' }

afterEach(() => vi.unstubAllGlobals())

it.each([
  ['AbortError', 'sheet', []],
  ['InvalidStateError', 'sheet', []],
  ['NotAllowedError', 'copied', [link.url]],
  ['DataError', 'copied', [link.url]],
])('copies the link only if the sheet did not work: %s', async (name, outcome, copied) => {
  const writeText = vi.fn()
  vi.stubGlobal('navigator', { share: () => Promise.reject(new DOMException('', name)), clipboard: { writeText } })

  expect(await shareLink(link)).toBe(outcome)
  expect(writeText.mock.calls.flat()).toEqual(copied)
})

it('reports a browser without sheet and clipboard', async () => {
  vi.stubGlobal('navigator', {})
  expect(await shareLink(link)).toBe('refused')
})
