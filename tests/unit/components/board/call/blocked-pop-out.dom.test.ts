import { expect, it, vi } from 'vitest'
import { discussingTea } from '#tests/unit/board/boards'
import { openBoard } from '#tests/unit/components/board/support/open-board'
import { press, text } from '#tests/unit/components/board/support/page'

// The board loads this on demand, which fake timers can't wait for.
await import('#components/board/call/pop-out.tsx')

it('says that the browser has blocked the pop-out', async () => {
  await openBoard('ana', discussingTea())
  vi.stubGlobal('documentPictureInPicture', { requestWindow: () => Promise.reject(new Error('Not allowed')) })
  vi.stubGlobal('open', () => null)

  await press('Menu', 'Pop out')

  expect(text('.refusal')).toBe('Your browser blocked the window. Allow pop-ups for this site.')
})
