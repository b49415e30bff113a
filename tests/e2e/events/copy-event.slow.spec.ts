import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test('an organizer copies an event, while another new one is half typed', async ({ page }) => {
  await signInAs(page, 'organizer')
  const name = `Copied ${newId().slice(0, 6)}`
  const { id } = await aMeeting(`${name} #4`)
  const title = page.getByLabel('Title')
  await page.goto('/organize/events/new')
  await title.fill('Half typed')
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain('Half typed')

  await page.goto(`/organize/events/${id}`)
  await page.getByRole('link', { name: 'Copy event' }).click()
  await expect(page.getByText(`Copy of ${name} #4`)).toBeVisible()
  await expect(title).toHaveValue(`${name} #5`)
  await expect(page.getByLabel('Start', { exact: true })).toHaveValue('18:00')
  await page.getByLabel('Date').fill('2098-03-13')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByRole('heading', { name: `${name} #5` })).toBeVisible()

  await page.goto('/organize/events/new')
  await expect(title).toHaveValue('Half typed')
})
