import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs, unfold } from '#tests/support/sites/site'

test.use({ javaScriptEnabled: false, viewport: { width: 390, height: 664 } })

test('a visitor finds a task in Help, on a phone without JavaScript', async ({ page }) => {
  await page.goto(paths.help())
  await expect(page.getByRole('link', { name: 'Start your community' })).toBeInViewport()
  await page.getByRole('link', { name: 'Each event' }).click()
  await expect(page.getByRole('link', { name: 'Cancel or remove an event' })).toBeInViewport()
  await expect(page.getByRole('link', { name: 'Going online' })).toBeHidden()
  await page.getByText('For operators').click()
  await expect(page.getByRole('link', { name: 'Going online' })).toBeVisible()
  await expect(page.locator('main li:not(:has(a))')).toHaveCount(0)

  const field = page.getByRole('searchbox', { name: 'Search Help' })
  await field.fill('"><qqqqqq>')
  await field.press('Enter')
  await expect(page.getByText('Nothing found.')).toBeVisible()
  await expect(field).toHaveValue('"><qqqqqq>')

  await field.fill('wrong name')
  await field.press('Enter')
  const first = page.getByRole('list', { name: 'Results' }).getByRole('listitem').first()
  await expect(first).toContainText(/Guests and seats.*Press the wrong name/)
  await first.getByRole('link').click()
  const heading = page.getByRole('heading', { name: 'Correct a name' })
  await expect(heading).toBeInViewport()
  const font = await page.locator('body').evaluate((body) => getComputedStyle(body).fontFamily)
  await expect(page.locator('article li').first()).toHaveCSS('font-family', font)

  await page.setViewportSize({ width: 1440, height: 900 })
  const contents = await page.getByRole('navigation', { name: 'Contents', exact: true }).boundingBox()
  const text = await page.locator('article').boundingBox()
  expect(contents?.x).toBeGreaterThan(Number(text?.x) + Number(text?.width))
})

test('a page of Organize opens its section of Help in a new tab', async ({ page, context }) => {
  await signInAs(page, 'organizer')
  const { id } = await aMeeting('In need of help')
  const help = page.getByRole('navigation', { name: 'Organize' }).getByRole('link', { name: 'Help' })

  await page.goto(paths.organizeEdit(id))
  await page.getByLabel('Title', { exact: true }).fill('Not saved yet')
  await unfold(page, 'Menu')
  const [tab] = await Promise.all([context.waitForEvent('page'), help.click()])
  await expect(tab.getByRole('heading', { name: 'Move or change an event' })).toBeInViewport()
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Not saved yet')
})
