import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { query } from '#tests/support/database/dump'
import { openRowMenu, signInAs } from '#tests/support/sites/site'

test('an organizer revokes two tokens in a row, and the list follows', async ({ page }) => {
  const names = ['One', 'Two'].map((name) => `${name} ${newId().slice(0, 6)}`)
  const addTokens = `INSERT INTO "AccessToken" ("id", "personId", "name", "hash")
    SELECT gen_random_uuid(), (SELECT "id" FROM "Person" WHERE "role" = 'organizer' ORDER BY "createdAt" LIMIT 1), name, name
    FROM unnest($1::text[]) name`
  await query(addTokens, names)
  await signInAs(page, 'organizer')
  await page.goto('/organize/integrations')

  for (const name of names) {
    const row = page.getByRole('row', { name })
    await openRowMenu(row)
    await row.getByRole('button', { name: 'Revoke' }).click()
    await page.getByRole('alertdialog').getByRole('button', { name: 'Revoke' }).click()
    await expect(row).toHaveCount(0)
  }
})

test('the page of a test email follows its delivery without a reload', async ({ page }) => {
  // An email from the button may have left before its page opens. This one waits for its job.
  const mailId = newId()
  const job = `SELECT graphile_worker.add_job('send-mail', $1::json, job_key := $2, run_at := now() + $3::interval)`
  const sendIn = (delay: string) => query(job, JSON.stringify({ mailId }), mailId, delay)
  const addMail = `INSERT INTO "OutgoingMail" ("id", "kind", "recipient", "payload")
    SELECT $1, 'test', "email", json_build_object('personId', "id") FROM "Person"
    WHERE "role" = 'organizer' ORDER BY "createdAt" LIMIT 1`
  await query(addMail, mailId)
  await sendIn('1 hour')

  await signInAs(page, 'organizer')
  await page.goto(`/organize/mail/${mailId}`)
  await expect(page.getByText('Your email is on its way.')).toBeVisible()

  await sendIn('0 seconds')
  await expect(page.getByText('It went to the local mailbox, so no one got it.')).toBeVisible()
})
