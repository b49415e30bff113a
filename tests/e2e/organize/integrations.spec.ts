import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { openRowMenu, signInAs } from '#tests/support/sites/site'

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('an organizer connects a program, and cuts it off', async ({ page, playwright, baseURL }) => {
    await signInAs(page, 'organizer')
    await page.goto('/organize/integrations')
    const name = `Planner ${newId().slice(0, 6)}`
    await page.getByLabel('New token').fill(name)
    await page.getByRole('button', { name: 'Create token' }).click()
    const token = await page.getByLabel('New access token').inputValue()

    const program = await playwright.request.newContext({
      ...(baseURL && { baseURL }),
      extraHTTPHeaders: { authorization: `Bearer ${token}` },
    })
    expect((await program.get('/api/organize/subscribers')).status()).toBe(200)

    await page.goto('/organize/integrations')
    await expect(page.getByLabel('New access token')).toHaveCount(0)
    const row = page.getByRole('row', { name })
    await expect(row).not.toContainText('Never')
    await openRowMenu(row)
    await row.getByRole('button', { name: 'Revoke' }).click()
    await row.getByRole('alertdialog').getByRole('button', { name: 'Revoke' }).click()
    await expect(page.getByText('Programs can’t use that token anymore.')).toBeVisible()
    expect((await program.get('/api/organize/subscribers')).status()).toBe(401)
    await program.dispose()
  })

  test('a webhook needs a public address', async ({ page }) => {
    await signInAs(page, 'organizer')
    await page.goto('/organize/integrations')
    await expect(page.getByLabel('Format').locator(':checked')).toHaveText('Slack or Discord')
    await expect(page.getByLabel('Invitation sent')).toBeChecked()
    await page.getByLabel('New webhook').fill('http://127.0.0.1/hook')
    await page.getByRole('button', { name: 'Add webhook' }).click()
    await expect(page.getByText('This address isn’t on the public internet.').first()).toBeVisible()
    await expect(page.getByLabel('New webhook')).toHaveValue('http://127.0.0.1/hook')
  })

  test('a member subscribes to their own calendar, and replaces its address', async ({ page }) => {
    await signInAs(page, 'member')
    await page.goto('/settings#calendar')
    const address = page.getByLabel('Calendar address')
    const old = await address.inputValue()
    expect(await (await page.request.get(old)).text()).toContain('BEGIN:VCALENDAR')
    await page.getByRole('button', { name: 'Replace address' }).click()
    await expect(address).not.toHaveValue(old)
    expect((await page.request.get(old)).status()).toBe(404)
    expect((await page.request.get(await address.inputValue())).status()).toBe(200)
  })
})

test('an organizer revokes two tokens in a row, and the list follows', async ({ page }) => {
  await signInAs(page, 'organizer')
  const names = ['One', 'Two'].map((name) => `${name} ${newId().slice(0, 6)}`)
  for (const name of names) {
    await page.goto('/organize/integrations')
    await page.getByLabel('New token').fill(name)
    await page.getByRole('button', { name: 'Create token' }).click()
    await expect(page.getByLabel('New access token')).toBeVisible()
  }
  await page.goto('/organize/integrations')
  for (const name of names) {
    const row = page.getByRole('row', { name })
    await openRowMenu(row)
    await row.getByRole('button', { name: 'Revoke' }).click()
    await page.getByRole('alertdialog').getByRole('button', { name: 'Revoke' }).click()
    await expect(row).toHaveCount(0)
  }
})

test('a visitor finds the calendar to subscribe to on the events page', async ({ page }) => {
  await page.goto('/events')
  await page.getByText('Add all to my calendar').click()
  await expect(page.getByRole('link', { name: 'Apple and other apps' })).toHaveAttribute('href', /^webcal:/)
  const feed = await page.request.get(await page.getByLabel('Calendar address').inputValue())
  expect(feed.headers()['content-type']).toContain('text/calendar')
})
