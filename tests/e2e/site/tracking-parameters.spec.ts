import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { freshAddress } from '#tests/support/sites/site'

test('a kept page hydrates, refreshes and navigates with tracking parameters in its address', async ({ page }) => {
  const complaints: string[] = []
  page.on('pageerror', ({ message }) => complaints.push(message))
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()))
  const { slug } = await aMeeting('From a post')
  const address = `/events/${slug}?utm_source=linkedin&fbclid=mine`
  await page.request.get(`/events/${slug}?fbclid=theirs`)
  const answer = await page.goto(address)
  // Next streams its pages, so only a kept one has a length.
  expect(answer?.headers()).toHaveProperty('content-length')
  let loads = 0
  page.on('load', () => loads++)
  const title = page.getByRole('heading', { level: 1 })

  await page.getByRole('navigation', { name: 'Site' }).getByRole('link', { name: 'Notes' }).click()
  await expect(title).toHaveText('Notes')
  await expect(page).toHaveURL('/notes')
  await page.goBack()
  await expect(title).toHaveText('From a post')
  await expect(page).toHaveURL(address)

  // Choosing a theme refreshes the page from the server.
  await page.getByLabel('Your name').fill('Grace')
  await page.getByRole('button', { name: 'Dark colors' }).click()
  await expect(page.locator('meta[name="theme-color"]')).toHaveCount(1)
  await expect(page.getByLabel('Your name')).toHaveValue('Grace')
  await expect(page).toHaveURL(address)
  expect(loads).toBe(0)

  await page.getByLabel('Email').fill(freshAddress('grace'))
  await saveSeatButton(page).click()
  await expect(page.getByText('Check your email.')).toBeVisible()
  expect(complaints).toEqual([])
})
