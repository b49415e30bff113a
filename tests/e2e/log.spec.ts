import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { siteDatabase } from '#tests/support/database/dump'
import { secretsIn, siteLog } from '#tests/support/sites/log'

// Runs last and reads the log of the whole run, including Next's own output.

test('the log contains no email address, token, code or cookie', async () => {
  const { found, looked } = await secretsIn(siteLog, await siteDatabase())
  expect([looked.tokens > 5, looked.codes > 0, looked.addresses > 20], 'the run left some to look for').toEqual([
    true,
    true,
    true,
  ])
  expect(found).toEqual([])
})
