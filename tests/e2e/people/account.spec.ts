import { expect, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { awaitMail, freshAddress, linkTo, signInByMail } from '#tests/support/sites/site'

/** Signs a new person in with the code in their mail. */
async function comeIn(page: Page, email: string, name: string): Promise<void> {
  await page.goto('/sign-in?to=/settings')
  await page.getByLabel('Email').fill(email)
  await page.getByRole('button', { name: 'Email me a link' }).click()
  const code = /^\s*(\d{6})\s*$/m.exec((await awaitMail(page.request, email, /Sign in/)).text)?.[1] ?? ''
  await page.getByLabel('Code').fill(code)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await page.getByLabel('Your name').fill(name)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(page).toHaveURL(/\/settings/)
}

const fold = (page: Page, title: string) => page.locator('main summary', { hasText: title })

for (const scripts of [true, false])
  test.describe(`JavaScript: ${scripts}`, () => {
    test.use({ javaScriptEnabled: scripts })

    test('settings lead with RSVPs, and each switch takes effect at once', async ({ page }) => {
      await comeIn(page, freshAddress('sam'), 'Sam')
      await expect(page.getByRole('main').getByRole('heading', { level: 2 }).first()).toHaveText('Your RSVPs')

      for (const name of ['Invite me to future events', 'Always show my name', 'Let members find me'])
        for (const checked of [true, false]) {
          await page.getByRole('switch', { name }).click()
          await expect(page.getByRole('switch', { name })).toBeChecked({ checked })
        }

      const reminders = page.locator('#reminders').getByRole('switch', { name: 'Send me reminders and thank-yous' })
      for (const checked of [false, true]) {
        await reminders.click()
        await expect(reminders).toBeChecked({ checked })
      }
    })

    test('a fold of the settings opens for its anchor, its error and its result', async ({ page, request }) => {
      const email = freshAddress('max')
      await comeIn(page, email, 'Max')
      await expect(page.getByLabel('New email address')).toBeHidden()
      await fold(page, 'Email address').click()
      await page.getByLabel('New email address').fill('max@nowhere')
      await page.getByRole('button', { name: 'Change email address' }).click()
      await expect(page.getByText('That doesn’t look like an email address.').first()).toBeVisible()

      await signInByMail(request, email, 'Max')
      await page.goto('/')
      await page.goto('/settings#devices')
      await page.getByRole('button', { name: 'Sign out of other devices' }).click()
      await expect(page.getByRole('button', { name: 'Sign out of other devices' })).toHaveCount(0)
      await expect(page.getByText('This device')).toBeVisible()
    })

    test('“Send again” says that it sent the emails about a change of address', async ({ page }) => {
      await comeIn(page, freshAddress('lee'), 'Lee')
      await fold(page, 'Email address').click()
      await page.getByLabel('New email address').fill(freshAddress('lee-new'))
      await page.getByRole('button', { name: 'Change email address' }).click()
      const again = page.getByRole('button', { name: 'Send again' })
      const confirmation = page.getByText('Sent again, unless you’ve reached the hourly limit.')
      await expect(again).toBeVisible()
      await expect(confirmation).toHaveCount(0)

      await again.click()
      await expect(confirmation).toBeVisible()
    })
  })

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('a person changes their email address, exports their data, and deletes their account', async ({
    page,
    browser,
  }) => {
    const [old, next] = [freshAddress('kim'), freshAddress('kim-new')]
    await comeIn(page, old, 'Kim')
    await fold(page, 'Email address').click()
    await page.getByLabel('New email address').fill(next)
    await page.getByRole('button', { name: 'Change email address' }).click()
    await expect(page.getByText('Confirm from your old address and the new one')).toBeVisible()
    const mails = [
      await awaitMail(page.request, old, /Confirm your email change/),
      await awaitMail(page.request, next, /Confirm your new email address/),
    ]
    const phone = await browser.newPage({ javaScriptEnabled: false })
    for (const mail of mails) {
      await phone.goto(linkTo(mail, '/address/'))
      await phone.getByRole('button', { name: /^(Change my email|Yes, use this) address$/ }).click()
    }
    await expect(phone.getByRole('heading', { name: 'Your email address has changed' })).toBeVisible()
    await phone.context().close()
    await page.reload()
    await expect(page.getByText(next).first()).toBeVisible()

    const file = await page.request.get('/api/own-data')
    expect(file.headers()['content-disposition']).toContain('attachment')
    expect(await file.json()).toMatchObject({ profile: { name: 'Kim', email: next } })

    await fold(page, 'Your data').click()
    await page.getByRole('link', { name: 'Delete my account' }).click()
    await page.getByLabel('Type your email address to confirm').fill(old)
    await page.getByRole('button', { name: 'Delete my account' }).click()
    await expect(page.getByText('That’s not your email address').first()).toBeVisible()
    await page.getByLabel('Type your email address to confirm').fill(next)
    await page.getByRole('button', { name: 'Delete my account' }).click()
    await expect(page.getByRole('heading', { name: 'Your account is deleted' })).toBeVisible()
    await page.goto('/settings')
    await expect(page).toHaveURL(/\/sign-in/)
    await awaitMail(page.request, next, /Your data is deleted/)
  })

  test('a visitor sends an anonymous report', async ({ page }) => {
    await page.goto('/conduct')
    await page.getByLabel('What happened').fill('x')
    await page.getByLabel('Email').fill('nobody@nowhere')
    await page.getByRole('button', { name: 'Send report' }).click()
    await expect(page.getByText('That doesn’t look like an email address.').first()).toBeVisible()
    await expect(page.getByLabel('What happened')).toHaveValue('x')
    await page.getByLabel('Email').fill('')
    await page.getByRole('button', { name: 'Send report' }).click()
    await expect(page.getByText('The organizers have your report.')).toBeVisible()
  })
})

test('a session ends at once when another one revokes it', async ({ page, request }) => {
  const email = freshAddress('lee')
  for (const device of [page.request, request]) await signInByMail(device, email, 'Lee')
  expect((await request.get('/settings')).url()).toMatch(/\/settings$/)
  await page.goto('/settings')
  await fold(page, 'Your devices').click()
  await expect(page.getByText('This device')).toHaveCount(1)
  await page.getByRole('button', { name: /^Sign out of .*(?<!devices)$/ }).click()
  await expect(page.getByRole('button', { name: /^Sign out of .*(?<!devices)$/ })).toHaveCount(0)
  expect((await request.get('/settings')).url()).toMatch(/\/sign-in/)
})
