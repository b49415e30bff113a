import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { expectInSight } from '#tests/e2e/evening/in-sight'
import { test } from '#tests/e2e/support/browser'
import { someTitles } from '#tests/support/board/wall-boards'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test.use({ viewport: { width: 390, height: 664 } })

const titles = someTitles(8)

async function openBoardWithTopics(page: Page): Promise<string> {
  const { id, slug } = await aMeeting('Eight topics')
  await signInAs(page, 'organizer')
  for (const title of titles) {
    const data = { id: newId(), type: 'propose', title }
    await expect(await page.request.post(`/api/boards/${id}/commands`, { data })).toBeOK()
  }

  await page.goto(paths.board(slug))
  await expect(page.locator('.connection.on')).toBeVisible()
  return slug
}

test('a phone scrolls to a new topic, unless the next one is being typed', async ({ page }) => {
  await openBoardWithTopics(page)
  const field = page.getByLabel('What should we talk about?')
  const typed = Promise.withResolvers<void>()
  await page.route('**/commands', (route) => typed.promise.then(() => route.continue()))

  await field.fill('Zebras')
  await field.press('Enter')
  await field.fill('Yaks')
  typed.resolve()
  await expect(page.locator('.topic-added')).toBeVisible()
  await page.evaluate(() => new Promise(requestAnimationFrame))
  await expect(field).toBeInViewport()

  await field.press('Enter')
  await expectInSight(page.getByRole('heading', { name: 'Yaks' }))
})

test('a topic has the same color on the board, the event’s page and the wall', async ({ page }) => {
  const slug = await openBoardWithTopics(page)
  const colorOf = (hasText: string) =>
    page
      .locator('.topic, .sticky-note', { hasText })
      .evaluate((note) => getComputedStyle(note).getPropertyValue('--paper'))
  const onBoard = await Promise.all(titles.map(colorOf))
  expect(new Set(onBoard).size).toBe(6)

  for (const path of [paths.event(slug), paths.wallScreen(slug)]) {
    await page.goto(path)
    expect(await Promise.all(titles.map(colorOf)), path).toEqual(onBoard)
  }
})
