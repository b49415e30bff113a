import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { freshAddress, signInByMail, unfold } from '#tests/support/sites/site'

test('a switch in the settings takes effect at once, in both directions', async ({ page }) => {
  const invitations = page.getByRole('switch', { name: 'Invite me to future events' })
  await signInByMail(page.request, freshAddress('sam'), 'Sam')
  await page.goto('/settings')

  for (const checked of [true, false]) {
    await invitations.click()
    await expect(invitations).toBeChecked({ checked })
  }
})

test('a fold of the settings opens for its anchor, and stays open for its result and its error', async ({
  page,
  request,
}) => {
  const email = freshAddress('max')
  const signOutOthers = page.getByRole('button', { name: 'Sign out of other devices' })
  for (const device of [page.request, request]) await signInByMail(device, email, 'Max')

  await page.goto('/settings#devices')
  await signOutOthers.click()
  await expect(signOutOthers).toHaveCount(0)
  await expect(page.getByText('This device')).toBeVisible()

  await unfold(page, 'Email address')
  await page.getByLabel('New email address').fill('max@nowhere')
  await page.getByRole('button', { name: 'Change email address' }).click()
  await expect(page.getByText('That doesn’t look like an email address.').first()).toBeVisible()
})
