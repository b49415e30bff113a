import { expect, it, onTestFinished, vi } from 'vitest'
import { countAudit, readAudit } from '#tests/commands/testing/advisories'
import { newTally, printSummary } from '#tests/commands/testing/tally'

it("counts the advisories in the registry's report", () => {
  expect(readAudit('{"metadata":{"vulnerabilities":{"low":3,"high":1,"critical":0}}}')).toEqual({
    high: 1,
    critical: 0,
  })
})

it.each(['', 'npm error audit endpoint returned an error', '{"error":{"code":"ENOTFOUND"}}', '{"metadata":null}'])(
  'returns null for a report without counts: %j',
  (output) => expect(readAudit(output)).toBeNull(),
)

it('warns of an advisory at the end of a run, which still passes', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  onTestFinished(() => log.mockRestore())
  const tally = newTally()
  await tally.run('advisories', async () => countAudit('{"metadata":{"vulnerabilities":{"high":2,"critical":1}}}'))
  await tally.run('unit', async () => ({ passed: 1, failed: 0, skipped: 0 }))

  expect(printSummary(tally)).toBe(true)
  expect(log.mock.calls.slice(-2).join('')).toMatch(/Warning: .*2 high, 1 critical.*\n1 passed, 0 failed$/)
})
