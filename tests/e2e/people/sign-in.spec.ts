import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { codeIn } from '#tests/support/browser/guest'
import { awaitMail, freshAddress } from '#tests/support/sites/site'

test('a new person signs in by code, enters a name, and signs out everywhere', async ({ page, request }) => {
  const email = freshAddress('ada')
  await page.goto('/settings')
  await expect(page).toHaveURL(/\/sign-in/)
  await page.getByLabel('Email').fill(email)
  await page.getByRole('button', { name: 'Email me a link' }).click()
  const mail = await awaitMail(request, email, /Sign in/)
  const code = codeIn(mail)
  const wrong = code === '000000' ? '000001' : '000000'

  await page.getByLabel('Code').fill(wrong)
  await expect(page.getByText('4 tries left.').first()).toBeVisible()
  await page.getByLabel('Code').fill(code)
  await page.getByLabel('Your name').fill('Ada')
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(page).toHaveURL(/\/settings/)
  await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Ada')

  await page.getByText('Your devices').click()
  await page.getByRole('button', { name: 'Sign out of all devices' }).click()
  await page.getByRole('alertdialog').getByRole('button', { name: 'Sign out' }).click()
  await expect(page.getByRole('link', { name: 'Sign in' })).toBeVisible()
  expect((await page.request.get('/settings')).url()).toContain('/sign-in')
})
