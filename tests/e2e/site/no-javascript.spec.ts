import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

// What needs a browser even without JavaScript: styles and the focus. tests/site sends the other forms without it.

test.use({ javaScriptEnabled: false })

test('a refused form has the focus on its error', async ({ page }) => {
  await page.goto('/sign-in')
  await page.getByLabel('Email').fill('plain@example')
  await page.getByRole('button', { name: 'Email me a link' }).click()
  await expect(page.getByRole('alert')).toBeFocused()
})

test('an offer whose trap a password manager fills takes one more press, and loses nothing', async ({ page }) => {
  const email = freshAddress('managed')
  await page.goto('/get-involved/volunteer')
  const form = page.getByRole('main').locator('form')
  await form.locator('[name=help]').fill('Tea & "cake"\nand <chairs>')
  await form.getByLabel('Your name').fill('Ada Managed')
  await form.locator('[name=email]').fill(email)
  const trap = form.getByLabel('Leave this empty')
  await expect(trap).toBeHidden()
  await trap.evaluate((field) => field.setAttribute('value', 'Ada'))
  const font = await page.locator('h1').evaluate((heading) => getComputedStyle(heading).fontFamily)
  await form.getByRole('button').click()

  await expect(page.getByRole('heading', { name: 'Nothing was sent yet' })).toHaveCSS('font-family', font)
  await expect(page.getByText(email)).toBeVisible()
  await page.getByRole('button').click()
  await expect(page).toHaveTitle(/^Check your email · /)

  await page.goto(linkTo(await awaitMail(page.request, email, /./), '/offer/'))
  await expect(page.getByText('Tea & "cake" and <chairs>')).toBeVisible()
  await page.getByRole('button', { name: 'Confirm and send' }).click()
  await expect(page).toHaveTitle(/^Thank you/)
})
