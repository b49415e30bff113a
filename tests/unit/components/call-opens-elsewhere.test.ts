import { afterEach, expect, it, vi } from 'vitest'
import { callOpensElsewhere } from '#components/events/call-opens-elsewhere.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function aPress() {
  vi.useFakeTimers()
  const targets = { window: new EventTarget(), document: new EventTarget() }
  vi.stubGlobal('window', targets.window)
  vi.stubGlobal('document', targets.document)
  return { targets, answer: callOpensElsewhere() }
}

it.each([
  ['window', 'blur', true],
  ['document', 'visibilitychange', true],
  ['window', 'beforeunload', false],
  ['window', 'pagehide', false],
] as const)('answers at once when the %s gets %s: %s', async (target, type, isElsewhere) => {
  const { targets, answer } = aPress()
  targets[target].dispatchEvent(new Event(type))

  expect(await answer).toBe(isElsewhere)
})

it('takes a page that stays in front for a sign of a tab in the background', async () => {
  const { answer } = aPress()
  await vi.advanceTimersByTimeAsync(2_900)
  expect(await Promise.race([answer, 'waiting'])).toBe('waiting')

  await vi.advanceTimersByTimeAsync(100)
  expect(await answer).toBe(true)
})
