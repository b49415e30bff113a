import { expect, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { type Account, startOidcProvider } from '#tests/support/sign-in/oidc'
import { freshAddress } from '#tests/support/sites/site'

const accounts: Record<string, Account> = {
  Ada: { name: 'Ada of Example ID', email: freshAddress('ada'), email_verified: true },
  Bo: { name: 'Bo', email: freshAddress('bo'), email_verified: false },
}
let stop: () => Promise<void>

test.describe.configure({ mode: 'serial' })
test.beforeAll(async ({ baseURL }) => {
  const port = Number(process.env.QUORUM_E2E_OIDC_PORT)
  stop = (await startOidcProvider(accounts, baseURL ?? '', { port })).stop
})
test.afterAll(() => stop())

/** Leaves the sign-in page for the provider, and presses a button there. */
async function choose(page: Page, button: string): Promise<void> {
  await page.getByRole('button', { name: 'Continue with Example ID' }).click()
  await expect(page).toHaveTitle('Example ID')
  await page.getByRole('button', { name: button }).click()
}

test('someone new signs in with another account, and is the same person the next time', async ({ page }) => {
  await page.goto('/settings')
  await choose(page, 'Ada')
  await expect(page.getByText(`with ${accounts.Ada?.email}`)).toBeVisible()
  await expect(page.getByLabel('Your name')).toHaveValue('Ada of Example ID')
  await page.getByLabel('Your name').fill('Ada')
  await page.getByRole('button', { name: 'Sign in on this device' }).click()
  await expect(page).toHaveURL(/\/settings$/)

  await page.context().clearCookies()
  await page.goto('/settings')
  await choose(page, 'Ada')
  await expect(page).toHaveURL(/\/settings$/)
  await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Ada')
})

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('canceling and an unverified address lead back to the form for email', async ({ page }) => {
    await page.goto('/settings')
    await choose(page, 'Cancel')
    await expect(page.getByRole('alert')).toContainText('Example ID didn’t sign you in.')
    await choose(page, 'Bo')
    await expect(page.getByRole('alert')).toContainText('Example ID hasn’t verified your email address.')
    await expect(page.getByLabel('Email')).toHaveValue(accounts.Bo?.email ?? '')
    await page.getByRole('button', { name: 'Email me a link' }).click()
    await expect(page.getByLabel('Code')).toBeVisible()
  })
})
