import { expect, it } from 'vitest'
import { readAudit } from '#tests/commands/testing/advisories'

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
