import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

// every-page.spec.ts compares the text of every public page with and without JavaScript. RSVPs without it are tested in
// rsvp.spec.ts, a member's one-click RSVP in member-rsvp.spec.ts.

test.use({ javaScriptEnabled: false })

test('a person signs in by link and by code, each after a mistake, and signs out', async ({ page }) => {
  const email = freshAddress('plain')
  await page.goto('/sign-in')
  await page.getByLabel('Email').fill('plain@example')
  await page.getByRole('button', { name: 'Email me a link' }).click()
  await expect(page.getByLabel('Email')).toHaveValue('plain@example')
  await expect(page.getByLabel('Email')).toHaveAttribute('aria-invalid', 'true')
  await expect(page.getByRole('alert')).toBeFocused()
  await page.getByLabel('Email').fill(email)
  await page.getByRole('button', { name: 'Email me a link' }).click()
  await expect(page).toHaveURL(/\/sign-in\/code/)
  const mail = await awaitMail(page.request, email, /Sign in/)
  await page.goto(linkTo(mail, '/sign-in/link/'))
  const form = page.locator('form', { has: page.getByRole('button', { name: 'Sign in on this device' }) })
  await page.getByLabel('Your name').fill(' ')
  await form.getByRole('button').click()
  await expect(page.getByRole('alert')).toBeFocused()
  await page.getByLabel('Your name').fill('Ada Plain')
  await form.getByRole('button').click()
  await page.goto('/settings')
  await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Ada Plain')
  await page.locator('.account > summary').click()
  await page.locator('.account').getByRole('button', { name: 'Sign out' }).click()
  await expect(page.getByRole('link', { name: 'Sign in' }).first()).toBeVisible()

  await page.goto('/sign-in')
  await page.getByLabel('Email').fill(email)
  await page.getByRole('button', { name: 'Email me a link' }).click()
  await expect(page).toHaveURL(/\/sign-in\/code/)
  const other = async () => (await awaitMail(page.request, email, /Sign in/)).id !== mail.id
  await expect.poll(other).toBe(true)
  const code = /^\s*(\d{6})\s*$/m.exec((await awaitMail(page.request, email, /Sign in/)).text)?.[1] ?? ''
  await page.getByLabel('Code').fill(code === '000000' ? '000001' : '000000')
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(page.getByText('4 tries left.').first()).toBeVisible()
  await page.getByLabel('Code').fill(code)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await page.goto('/settings')
  await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Ada Plain')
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
