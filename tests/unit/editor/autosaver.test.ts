import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createAutosaver } from '#components/editor/autosaver.ts'
import { fail, ok, type Result } from '#lib/result'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function aSaver() {
  const save = vi.fn(async (): Promise<Result<null>> => ok(null))
  const report = vi.fn()
  return { save, report, ...createAutosaver(save, report) }
}

it('saves during an hour of typing, well within the limit of 1,200 actions', async () => {
  const { save, changed } = aSaver()
  for (let second = 0; second < 3_600; second++) {
    changed()
    await vi.advanceTimersByTimeAsync(1_000)
  }
  expect(save).toHaveBeenCalledTimes(720)
})

it('says that the text is kept only once the last change is', async () => {
  const { save, report, changed } = aSaver()
  const slow = Promise.withResolvers<Result<null>>()
  save.mockReturnValueOnce(slow.promise)
  changed()
  await vi.runAllTimersAsync()
  changed()
  slow.resolve(ok(null))
  await vi.advanceTimersByTimeAsync(0)
  expect(report).toHaveBeenLastCalledWith({ is: 'typing' })
  await vi.runAllTimersAsync()
  expect(save).toHaveBeenCalledTimes(2)
  expect(report).toHaveBeenLastCalledWith({ is: 'kept' })
})

it.each([
  ['overloaded', 2],
  ['invalid', 1],
] as const)('reports a failure of the kind %s, and tries %i times in all', async (kind, calls) => {
  const { save, report, changed } = aSaver()
  save.mockResolvedValueOnce(fail(kind, 'no', 'No.'))
  changed()
  await vi.runAllTimersAsync()
  expect(report).toHaveBeenCalledWith({ is: 'failed', message: 'No.' })
  expect(save).toHaveBeenCalledTimes(calls)
})

it('saves nothing after the form was submitted', async () => {
  const { save, changed, cancel, flush } = aSaver()
  changed()
  cancel()
  flush()
  await vi.runAllTimersAsync()
  expect(save).not.toHaveBeenCalled()
})
