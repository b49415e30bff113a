import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'

test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 640 } })

test('the list of notes searches what was discussed', async ({ page }) => {
  await page.goto('/notes')
  await page.getByRole('searchbox', { name: 'Search the notes' }).fill('retries')
  await page.keyboard.press('Enter')

  await expect(page.getByRole('link', { name: 'Discussions' })).toHaveAttribute('aria-current')
  await expect(page.getByRole('link', { name: 'Retry storms' })).toHaveCount(2)
  await expect(page.getByText('Retries made our outage worse')).toHaveCount(0)
})

test('a phone has search in the header, and a popular topic leads to search', async ({ page }) => {
  await page.goto('/about')
  await expect(page.getByRole('banner').getByRole('link', { name: 'Search' })).toBeInViewport({ ratio: 1 })

  const topic = page.locator('aside .sticky-note').first()
  const title = String(await topic.textContent())
  await topic.getByRole('link').click()
  await expect(page.getByRole('searchbox')).toHaveValue(title)
})
