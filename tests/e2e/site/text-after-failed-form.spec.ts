import { expect, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { freshAddress, signInAs } from '#tests/support/sites/site'

// Next shows its error page for foreign responses: a proxy's 413, a 409 from a version without this form, or an outage.
test('a form that fails shows its text with the error, and restores it', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize/events/new')
  const fields = {
    Title: 'Typed once',
    Summary: 'Two lines\nof text',
    Date: '2099-03-04',
    Start: '18:00',
    End: '19:00',
  }
  const field = (name: string) => page.getByLabel(new RegExp(`^${name}\\b`)).first()
  for (const [name, value] of Object.entries(fields)) await field(name).fill(value)
  await page.getByLabel('Format').selectOption('in-person')
  await field('Place').fill('Room 4')
  await page.route('**/organize/events/new', (route) =>
    route.request().method() === 'POST' ? route.fulfill({ status: 413, body: 'Too large' }) : route.continue(),
  )
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByRole('heading', { name: 'Something spilled.' })).toBeVisible()
  await page.getByText('What you typed').click()
  await expect(page.getByText('Typed once')).toBeVisible()

  await page.unroute('**/organize/events/new')
  await page.getByRole('button', { name: 'Try again' }).click()
  await expect(field('Title')).toHaveValue(fields.Title)
  for (const [name, value] of Object.entries(fields)) await expect(field(name)).toHaveValue(value)
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByText('Draft saved.')).toBeVisible()
})

test('a form without a draft of its own gets its text back as soon as React has hydrated it', async ({ page }) => {
  await signInAs(page, 'member')
  // With a running clock, the text would also come back when the wait for React times out.
  await page.clock.setFixedTime(Date.now())
  await page.goto('/settings')
  await page.route('**/settings', (route) =>
    route.request().method() === 'POST' ? route.fulfill({ status: 502, body: 'Down' }) : route.continue(),
  )
  const name = page.getByRole('textbox', { name: 'Name' })
  await name.fill('Typed once')
  await name.press('Enter')

  await page.getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByText('Your text is back.')).toBeVisible()
  await expect(name).toHaveValue('Typed once')
})

test('text that is discarded after an error does not come back with a reload', async ({ page }) => {
  const path = '/organize/library/resources/new'
  await signInAs(page, 'organizer')
  await page.goto(path)
  await page.getByLabel('Title').fill('Typed once')
  await page.route(`**${path}`, (route) =>
    route.request().method() === 'POST' ? route.fulfill({ status: 502, body: 'Down' }) : route.continue(),
  )
  await page.getByRole('button', { name: 'Add to library' }).click()
  await expect(page.getByText('What you typed')).toBeVisible()
  const copies = () => page.evaluate(() => Object.values(sessionStorage).filter((kept) => kept.includes('Typed once')))
  expect(await copies()).toHaveLength(1)
  await page.getByRole('button', { name: 'Try again' }).click()
  await page.getByRole('button', { name: 'Discard changes' }).click()
  await expect(page.getByLabel('Title')).toHaveValue('')
  expect(await copies()).toEqual([])
})

const notice = (page: Page) => page.getByRole('alert').filter({ hasText: 'Check your connection' })

test('offline, a plain form stays with its text, and is sent once the site answers', async ({ page, context }) => {
  await page.goto('/sign-in')
  const email = freshAddress('lena')
  const field = page.getByLabel('Email', { exact: true })
  const send = page.getByRole('button', { name: 'Email me a link' })
  await field.fill(email)

  await context.setOffline(true)
  await send.click()
  await expect(notice(page)).toContainText('nothing was saved')
  await expect(field).toHaveValue(email)
  await expect(send).toHaveAttribute('aria-busy', 'false')

  // As on a laptop without a network, which runs the site itself.
  await context.setOffline(false)
  await page.evaluate(() => Object.defineProperty(navigator, 'onLine', { value: false }))
  await send.click()
  await expect(page).toHaveURL(/sign-in\/code/)
})

test('a switch and a form change nothing else in Settings: offline, without an answer, and when saved', async ({
  page,
  context,
}) => {
  await signInAs(page, 'member')
  await page.goto('/settings')
  const name = page.getByRole('textbox', { name: 'Name' })
  const findable = page.getByRole('switch', { name: 'Let members find me' })
  const wasOn = (await findable.getAttribute('aria-checked')) === 'true'
  await name.fill('Typed once')

  await context.setOffline(true)
  await findable.click()
  await expect(notice(page)).toContainText('nothing was saved')
  await context.setOffline(false)

  await page.route('**/settings', (route) => route.abort())
  await name.press('Enter')
  await expect(notice(page).filter({ hasText: 'may not have been saved' })).toBeVisible()
  await expect(page.locator('[data-action-pending]')).toHaveCount(0)
  await expect(name).toHaveValue('Typed once')
  await page.unroute('**/settings')

  await findable.focus()
  const place = await findable.boundingBox()
  for (const checked of [!wasOn, wasOn]) {
    await page.keyboard.press('Space')
    await expect(findable).toBeChecked({ checked })
  }
  await expect(findable).toBeFocused()
  await expect(notice(page)).toHaveCount(0)
  await expect(name).toHaveValue('Typed once')
  expect(await findable.boundingBox()).toEqual(place)
})
