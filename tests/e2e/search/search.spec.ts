import { expect, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { shownLinesOf } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Search' })
const field = (page: Page) => dialog(page).getByRole('combobox', { name: 'Search for' })

/** Presses Ctrl+K, or ⌘K on a Mac, until the dialog is open: the page may not be ready at first. */
async function openSearch(page: Page): Promise<void> {
  // The page decides, so ask it. Playwright's ControlOrMeta goes by the machine.
  const isMac = await page.evaluate(() => navigator.platform.startsWith('Mac'))

  await expect(async () => {
    await page.keyboard.press(isMac ? 'Meta+k' : 'Control+k')
    await expect(field(page)).toBeFocused({ timeout: 2_000 })
  }).toPass({ timeout: 90_000 })
}

test('Ctrl+K finds a page with the keyboard alone, and Escape returns to what was being typed', async ({ page }) => {
  await page.goto('/')
  const email = page.getByRole('contentinfo').getByRole('textbox', { name: 'Invite me to future events' })
  await email.fill('ana@exam')
  await openSearch(page)
  await page.keyboard.press('Escape')
  await expect(dialog(page)).toBeHidden()
  await expect(email).toBeFocused()
  await expect(email).toHaveValue('ana@exam')

  await openSearch(page)
  await field(page).fill('discovering')
  const option = dialog(page)
    .getByRole('option', { name: /Discovering distributed systems/ })
    .first()
  await expect(option).toBeVisible()
  await expect(dialog(page).getByRole('status')).toContainText(/suggestion/)
  await page.keyboard.press('ArrowDown')
  await expect(dialog(page).getByRole('option').first()).toHaveAttribute('aria-selected', 'true')
  await expect(field(page)).toBeFocused()
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/\/search\?q=discovering$/)
})

test('Ctrl+K works on a board, and typed letters are no shortcuts there', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { slug } = await aMeeting('Searched from the board')
  await page.goto(`/events/${slug}/board`)
  await expect(page.locator('.connection.on')).toBeVisible()
  await openSearch(page)
  await page.keyboard.type('Searched from')
  await expect(field(page)).toHaveValue('Searched from')
  await expect(dialog(page).getByRole('option', { name: /Searched from the board/ })).toBeVisible()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(new RegExp(`/events/${slug}$`))
})

test('the suggestions say when none has every word', async ({ page }) => {
  await page.goto('/')
  await openSearch(page)
  await field(page).fill('sluggish tail latency')
  await expect(dialog(page).getByText('No exact match. These come closest.')).toBeVisible()
})

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('on a phone, a half-remembered paper is on the first screen of the results', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 })
    await page.goto('/search')
    const main = page.getByRole('main')
    await main.getByRole('searchbox', { name: 'Search for' }).fill('that paper somebody mentioned in spring')
    await page.keyboard.press('Enter')
    const first = main.getByRole('heading', { level: 2 }).first().getByRole('link')
    await expect(first).toHaveText('The Tail at Scale')
    await expect(first).toBeInViewport()
  })

  test('on a phone, the syntax is in a fold, and an excerpt shows its match within two lines', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 })
    await page.goto('/search?q=latency')
    await expect.soft(page.getByRole('main').locator('.search-pill').getByRole('searchbox')).toHaveValue('latency')

    const excerpts = page.locator('.entry-line')
    await expect(excerpts.locator('mark').first()).toBeVisible()
    for (const excerpt of await excerpts.all()) {
      await excerpt.scrollIntoViewIfNeeded()
      expect.soft(await shownLinesOf(excerpt)).toBeLessThanOrEqual(2)
    }
    // A result whose title has the word shows the beginning of its text instead.
    const matchedInText = page.locator('.entry-row', { hasNot: page.getByRole('heading', { name: 'latency' }) })
    for (const row of await matchedInText.filter({ has: page.locator('mark') }).all()) {
      await row.scrollIntoViewIfNeeded()
      await expect(row.locator('mark').first()).toBeInViewport({ ratio: 0.9 })
    }

    await expect(page.getByText('tag:basics')).toBeHidden()
    await page.getByText('Search tips').click()
    await expect(page.getByText('tag:basics')).toBeVisible()
  })
})
