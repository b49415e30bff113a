import { expect } from '@playwright/test'
import { test } from '#tests/support/browser'
import { signInAs } from '#tests/support/site'

test.use({ javaScriptEnabled: false })

test('Organize leads with the next event, and its navigation works without JavaScript', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/organize')
  const lead = page.locator('section', { hasText: 'Next event' })
  // Only an event with a limit on seats also has “waitlist”, and other tests decide which event is next.
  await expect(lead.getByRole('term')).toContainText(['invited', 'going', 'topic'])
  await expect(lead.locator('.event-cover')).toBeInViewport()
  const turnout = page.getByRole('table', { name: 'Past events in numbers' })
  await expect(turnout.getByRole('link').first()).toHaveCSS('text-decoration-line', 'none')
  const nav = page.getByRole('navigation', { name: 'Organize' })
  const [side, card] = [await nav.boundingBox(), await lead.boundingBox()]
  expect(Number(side?.x) + Number(side?.width)).toBeLessThan(Number(card?.x))

  await page.setViewportSize({ width: 390, height: 844 })
  await lead.getByRole('heading').getByRole('link').click()
  await nav.getByRole('link', { name: 'Guests' }).click()
  await expect(nav.getByRole('link', { name: 'Guests' })).toHaveAttribute('aria-current', 'page')
  expect((await nav.boundingBox())?.height).toBeLessThan(100)
  await nav.getByRole('link', { name: 'People' }).click()
  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(page.getByRole('table').locator('.avatar').first()).toBeVisible()

  await page.goto('/organize?q=distributed')
  await expect(page).toHaveURL(/\/organize\/events\?q=distributed/)
  await expect(page.getByRole('table', { name: 'Past events' }).locator('.event-cover').first()).toBeVisible()
})
