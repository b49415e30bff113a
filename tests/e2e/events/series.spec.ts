import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aSeries, uniqueTitle } from '#tests/support/sites/event-scenes'
import { signInAs } from '#tests/support/sites/site'

test('a series’ page keeps the length of its events, and previews a break with days', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto(paths.organizeSeries((await aSeries(page.request, uniqueTitle('Tea'))).id))

  await test.step('a break is taken after a preview', async () => {
    const fold = page.locator('details', { has: page.getByLabel('Back on') })
    await fold.locator('summary').click()
    await fold.getByLabel('From').fill('2098-02-01')
    await fold.getByLabel('Back on').fill('2098-03-01')
    await fold.getByRole('button', { name: 'Continue' }).click()
    await expect(fold.getByText('It skips February 13.')).toBeVisible()

    await fold.getByRole('button', { name: 'Take a break' }).click()
    await expect(page.locator('summary', { hasText: 'Go on without the break' })).toBeVisible()
  })

  await test.step('End moves with Start, and both outlast the preview', async () => {
    await page.getByLabel('Start', { exact: true }).fill('17:30')
    await expect(page.getByLabel('End', { exact: true })).toHaveValue('18:30')
    await page.getByRole('button', { name: 'Preview changes' }).click()
    await page.getByRole('button', { name: 'Save series' }).click()

    await expect(page.getByText('Series saved.')).toBeVisible()
    await expect(page.getByRole('table', { name: 'Upcoming dates' }).getByText('5:30 PM').first()).toBeVisible()
  })
})
