import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { phone } from '#tests/e2e/support/screen'
import { freshAddress, signInAs, signInByMail } from '#tests/support/sites/site'

test('the account menu opens by keyboard, closes with Escape, and returns the focus', async ({ page }) => {
  await signInAs(page, 'member')
  await page.goto('/events')
  const opener = page.locator('.account > summary')
  const arrived = page.waitForResponse((answer) => /\.js$/.test(new URL(answer.url()).pathname))
  await opener.focus()
  await arrived
  await expect(opener).toHaveAttribute('aria-haspopup', 'menu')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('menuitem', { name: 'Your RSVPs' })).toBeFocused()
  // Screen readers take a summary's state from its `<details>`.
  await expect(page.locator('.account')).toHaveAttribute('open')
  await expect(page.locator('.account-links')).toBeHidden()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('menu')).toBeHidden()
  await expect(opener).toBeFocused()
  await expect(page.locator('.account')).not.toHaveAttribute('open')
  await opener.click()
  await expect(page.getByRole('menu')).toBeVisible()
  await opener.click()
  await expect(page.getByRole('menu')).toBeHidden()
  await expect(page.locator('.account-links')).toBeHidden()
  await opener.click()
  await page.getByRole('menuitem', { name: 'Settings' }).click()
  await expect(page).toHaveURL('/settings')
})

test('the phone’s menu closes with Escape and with a press outside', async ({ page }) => {
  await page.setViewportSize(phone)
  await page.goto('/events')
  const opener = page.getByRole('banner').locator('summary', { hasText: 'Menu' })
  const link = page.getByRole('banner').getByRole('link', { name: 'About' })

  await opener.click()
  await link.focus()
  await page.keyboard.press('Escape')
  await expect(link).toBeHidden()
  await expect(opener).toBeFocused()

  await opener.click()
  await expect(link).toBeInViewport({ ratio: 1 })
  await page.mouse.click(4, phone.height - 4)
  await expect(link).toBeHidden()
})

test('the settings find a zone by city, confirm saving, and ask before signing out everywhere', async ({ page }) => {
  const complaints: string[] = []
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()))
  // Not the sample's member, whom other tests use at the same time.
  await signInByMail(page.request, freshAddress('pat'), 'Pat')
  await page.goto('/settings')
  const zone = page.getByLabel('Time zone')
  await zone.fill('new york')
  await page.getByRole('option', { name: 'America/New York' }).click()
  await expect(zone).toHaveValue('America/New_York')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByRole('dialog').getByText('Saved.')).toBeVisible()
  await expect(zone).toHaveValue('America/New_York')
  await page.getByText('Your devices').click()
  await page.getByRole('button', { name: 'Sign out of all devices' }).click()
  const question = page.getByRole('alertdialog')
  await question.getByRole('button', { name: 'Cancel' }).click()
  await expect(question).toBeHidden()
  await page.getByRole('button', { name: 'Dark colors' }).focus()
  await page.keyboard.press('Tab')
  await expect(page.locator('.tip')).toHaveText('Match my device')
  await page.getByRole('button', { name: 'Sign out of all devices' }).click()
  await question.getByRole('button', { name: 'Sign out' }).click()
  await expect(page.getByRole('banner').getByRole('link', { name: 'Sign in' })).toBeVisible()
  expect(complaints).toEqual([])
})

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('the phone’s menu and the account menu open', async ({ page }) => {
    await signInAs(page, 'member')
    await page.goto('/privacy')
    await page.locator('.account > summary').click()
    await expect(page.locator('.account').getByRole('button', { name: 'Sign out' })).toBeVisible()
    await page.locator('.account').getByRole('link', { name: 'Settings' }).click()
    await expect(page).toHaveURL('/settings')

    await page.setViewportSize(phone)
    await page.getByRole('banner').locator('summary', { hasText: 'Menu' }).click()
    await page.getByRole('banner').getByRole('link', { name: 'About' }).click()
    await expect(page).toHaveURL('/about')
  })
})
