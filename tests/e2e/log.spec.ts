import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { awaitSeatMail, saveSeat } from '#tests/support/browser/guest'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { secretsIn, siteLog } from '#tests/support/sites/log'
import { freshAddress, signInByMail } from '#tests/support/sites/site'

// Runs last and reads the log of the whole run, including Next's own output.

test('the log contains no email address, token, code or cookie', async ({ request }) => {
  // A shard may have no other test that gets links and codes.
  const { slug } = await aMeeting('In the log')
  for (const email of [freshAddress('ana'), freshAddress('bo')]) {
    await saveSeat(request, slug, email)
    await awaitSeatMail(request, email)
  }
  await signInByMail(request, freshAddress('cy'), 'Cy')

  const { found, looked } = await secretsIn(siteLog, await siteDatabase())
  expect([looked.tokens > 5, looked.codes > 0, looked.addresses > 20], 'the run left some to look for').toEqual([
    true,
    true,
    true,
  ])
  expect(found).toEqual([])
})
