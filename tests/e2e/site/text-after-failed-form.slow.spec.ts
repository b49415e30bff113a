import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { signInAs } from '#tests/support/sites/site'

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
