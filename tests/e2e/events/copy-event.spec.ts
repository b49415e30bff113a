import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { openPageMenu, signInAs } from '#tests/support/sites/site'

test('an organizer copies an event, while another new one is half typed', async ({ page }) => {
  await signInAs(page, 'organizer')
  const name = `Copied ${newId().slice(0, 6)}`
  const { id } = await aMeeting(`${name} #4`)
  const title = page.getByLabel('Title')
  await page.goto('/organize/events/new')
  await title.fill('Half typed')
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain('Half typed')

  await page.goto(`/organize/events/${id}`)
  await openPageMenu(page)
  await page.getByRole('link', { name: 'Copy event' }).click()
  await expect(page.getByText(`Copy of ${name} #4`)).toBeVisible()
  await expect(title).toHaveValue(`${name} #5`)
  await expect(page.getByLabel('Start', { exact: true })).toHaveValue('18:00')
  await page.getByLabel('Date').fill('2098-03-13')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByRole('heading', { name: `${name} #5` })).toBeVisible()

  await test.step('the overview’s menu asks before it unpublishes the copy, and before it deletes it', async () => {
    await page.getByRole('button', { name: /^Publish/ }).click()
    await expect(page.getByLabel('Link to the event')).toBeVisible()
    for (const [name, result] of [
      ['Unpublish', 'This is a draft.'],
      ['Delete draft', 'Deleted.'],
    ] as const) {
      await openPageMenu(page)
      await page.getByRole('button', { name }).click()
      await page.getByRole('alertdialog').getByRole('button', { name }).click()
      await expect(page.getByText(result)).toBeVisible()
    }
  })

  await page.goto('/organize/events/new')
  await expect(title).toHaveValue('Half typed')
})
