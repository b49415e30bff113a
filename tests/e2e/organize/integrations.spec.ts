import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { openRowMenu, signInAs } from '#tests/support/sites/site'

test('an organizer revokes two tokens in a row, and the list follows', async ({ page }) => {
  const names = ['One', 'Two'].map((name) => `${name} ${newId().slice(0, 6)}`)
  const addTokens = `INSERT INTO "AccessToken" ("id", "personId", "name", "hash")
    SELECT gen_random_uuid(), (SELECT "id" FROM "Person" WHERE "role" = 'organizer' ORDER BY "createdAt" LIMIT 1), name, name
    FROM unnest($1::text[]) name`
  await rowsOf(await siteDatabase(), addTokens, [names])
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
