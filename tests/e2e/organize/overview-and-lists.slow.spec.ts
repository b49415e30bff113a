import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { openRowMenu, signInAs, unfold } from '#tests/support/sites/site'

test.use({ javaScriptEnabled: false })

test('Organize leads with the next event, and its navigation works without JavaScript', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/organize')
  const lead = page.locator('section', { hasText: 'Next event' })
  // Other tests decide which event is next, and only “going” shows even at zero.
  await expect(lead.getByRole('term')).toContainText(['going'])
  await expect(lead.locator('dl > div').filter({ hasNotText: 'going' }).getByText('0', { exact: true })).toHaveCount(0)
  expect(await lead.getByRole('term').count()).toBeLessThanOrEqual(3)
  const tops = await lead
    .getByRole('term')
    .evaluateAll((terms) => terms.map((term) => term.getBoundingClientRect().top))
  expect(new Set(tops).size).toBe(1)
  await expect(lead.locator('.event-cover')).toBeInViewport()
  const turnout = page.getByRole('table', { name: 'Past events in numbers' })
  await expect(turnout.getByRole('link').first()).toHaveCSS('text-decoration-line', 'none')
  const nav = page.getByRole('navigation', { name: 'Organize' })
  const [side, card] = [await nav.boundingBox(), await lead.boundingBox()]
  expect(Number(side?.x) + Number(side?.width)).toBeLessThan(Number(card?.x))

  // The logo is where other pages have it, and the page lines up with it at their width.
  const logo = page.getByRole('banner').getByRole('link').first()
  const logoInOrganize = await logo.boundingBox()
  expect([card?.x, card?.width]).toEqual([logoInOrganize?.x, 1056])
  await page.goto('/events')
  expect(await logo.boundingBox()).toEqual(logoInOrganize)
  await page.goBack()

  await page.setViewportSize({ width: 390, height: 844 })
  await lead.getByRole('heading').getByRole('link').click()
  await nav.getByRole('link', { name: 'Guests' }).click()
  await expect(nav.getByRole('link', { name: 'Guests' })).toHaveAttribute('aria-current', 'page')
  expect((await nav.boundingBox())?.height).toBeLessThan(100)
  await nav.getByRole('link', { name: 'Events' }).click()
  await nav.getByRole('link', { name: 'People' }).click()
  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(page.getByRole('table').locator('.avatar').first()).toBeVisible()

  await page.goto('/organize?q=distributed')
  await expect(page).toHaveURL(/\/organize\/events\?q=distributed/)
  await expect(page.getByRole('table', { name: 'Past events' }).locator('.event-cover').first()).toBeVisible()
})

test('on a phone, a guest is a name and one line, and the lists sort and filter without JavaScript', async ({
  page,
}) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 390, height: 664 })
  const { id } = await aMeeting(`Short rows ${newId().slice(0, 6)}`)
  await page.goto(`/organize/events/${id}/guests`)
  for (const name of ['Zoe', 'Ana']) {
    await unfold(page, 'Add a guest')
    await page.getByLabel('Name', { exact: true }).fill(name)
    await page.getByLabel('Email', { exact: true }).fill(`${newId().slice(-8)}@example.org`)
    await page.getByRole('button', { name: 'Add guest' }).click()
    await expect(page.getByRole('row', { name })).toBeVisible()
  }

  const first = page.getByRole('row').nth(1)
  await expect(first).toContainText('Zoe')
  expect((await first.boundingBox())?.height).toBeLessThan(70)
  await expect(first.getByRole('cell')).toHaveCount(await page.getByRole('columnheader').count())
  await expect(first.getByRole('link', { name: 'Remove Zoe' })).toBeHidden()
  await openRowMenu(first)
  await expect(first.getByRole('link', { name: 'Remove Zoe' })).toBeVisible()

  await page.locator('summary', { hasText: 'By status' }).click()
  await expect(first.getByRole('link', { name: 'Remove Zoe' })).toBeHidden()
  await page.getByRole('link', { name: 'By name' }).click()
  await expect(first).toContainText('Ana')

  await page.goto(`/organize/events/${id}/guests?show=no-answer`)
  await expect(page.getByRole('link', { name: 'No answer' })).toHaveAttribute('aria-current', 'page')
  await expect(page.getByText('No one here.')).toBeVisible()

  await page.goto('/organize/people?sort=newest')
  await page.locator('summary', { hasText: 'Newest first' }).click()
  await page.getByRole('link', { name: 'Came most' }).click()
  await expect(first.getByRole('cell').last()).toHaveText(/^[1-9]/)
})
