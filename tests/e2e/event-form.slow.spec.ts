import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { signInAs, unfold } from '#tests/support/sites/site'

test.use({ viewport: { width: 1440, height: 900 } })

test.beforeEach(async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize/events/new')
  await page.getByLabel('Title').fill(`One form ${newId().slice(0, 6)}`)
  // The draft is kept once the page's scripts run.
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain('One form')
})

test('a new event repeats and asks questions, from one screen', async ({ page }) => {
  await expect(page.getByRole('button', { name: 'Save draft' })).toBeInViewport({ ratio: 1 })
  await page.getByLabel('Date').fill('2096-01-12')
  await page.getByLabel('Format').selectOption('online')
  await unfold(page, 'Questions')
  await page.getByLabel('Question 1').fill('T-shirt size')
  await page.getByLabel('Type').first().selectOption('One of several')
  await page.getByLabel('Choices').first().fill('S\nM')
  await page.getByLabel('Required').first().check()
  await unfold(page, 'Repeat')
  await page.getByLabel('Repeats').selectOption('monthly')
  await page.getByLabel('New events').selectOption('false')
  await expect(page.getByText('Every month on the second Thursday')).toBeVisible()
  await page.getByRole('button', { name: 'Preview dates' }).click()
  await expect(page.getByText('February 9, 2096')).toBeVisible()
  await page.getByRole('button', { name: 'Create series' }).click()
  await expect(page.getByText('Series created.')).toBeVisible()
  const series = await page.request.get(new URL(page.url()).pathname.replace('organize', 'api'))
  expect(await series.json()).toMatchObject({ questions: 'T-shirt size :: S | M [required]', inviteDays: 14 })
})

test('the time zone can be read at every width', async ({ page }) => {
  const zone = page.getByLabel('Time zone')
  await zone.fill('America/Los_Angeles')
  for (const width of [320, 390, 640, 768, 1024, 1200, 1280, 1440]) {
    await page.setViewportSize({ width, height: 900 })
    expect(await zone.evaluate((field) => field.scrollWidth - field.clientWidth), `${width} px`).toBe(0)
  }
})

test('a past event needs only a title and a date', async ({ page }) => {
  await page.getByLabel('Date').fill('2019-05-09')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByText('time not recorded')).toBeVisible()
})
