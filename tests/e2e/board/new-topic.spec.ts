import { expect, type Page } from '@playwright/test'
import { paths } from '#lib/paths'
import { expectInSight } from '#tests/e2e/evening/in-sight'
import { chooseInMore } from '#tests/e2e/support/board-page'
import { phone } from '#tests/e2e/support/screen'
import type { ApiBoard } from '#tests/support/board/api-board'
import { someTitles } from '#tests/support/board/wall-boards'
import { openAs, test, topicField } from './boards.ts'

const titles = someTitles(8)

async function openBoardWithTopics(page: Page, board: ApiBoard): Promise<void> {
  for (const title of titles) await board.moderate({ type: 'propose', title })
  await page.setViewportSize(phone)
  await openAs('moderator', page, board)
}

const hiddenPixels = (one: Element) => one.scrollHeight - one.clientHeight + one.scrollWidth - one.clientWidth

test('the topic field grows with its text, and still takes one line', async ({ page, board }) => {
  await openAs('guest', page, board)
  const field = topicField(page)
  const empty = await field.boundingBox()
  await page.keyboard.press('p')
  await page.keyboard.insertText('Who gets paged, and who decides, when both regions say that they lead?')
  expect(await field.evaluate(hiddenPixels)).toBe(0)
  await page.keyboard.press('Control+Home')
  await page.context().grantPermissions(['clipboard-write'])
  await page.evaluate(() => navigator.clipboard.writeText('Split\r\nbrain'))
  await page.keyboard.press('ControlOrMeta+V')
  await page.keyboard.type(': ')
  const title = 'Split brain: Who gets paged, and who decides, when both regions say that they lead?'
  // The Enter that ends a composition, in most browsers and in Safari.
  for (const composing of [{ isComposing: true }, { keyCode: 229 }])
    await field.dispatchEvent('keydown', { key: 'Enter', ...composing })
  await expect(field).toHaveValue(title)
  await page.keyboard.press('Enter')
  await expect(field).toHaveValue('')
  expect((await field.boundingBox())?.height).toBe(empty?.height)

  await chooseInMore(page, title, 'Edit')
  const edited = page.getByRole('dialog').getByLabel('What should we talk about?')
  await expect(edited).toBeFocused()
  await expect(edited).toHaveValue(title)
  expect(await edited.evaluate(hiddenPixels)).toBe(0)

  // A click beside the dialog doesn't drop the edit.
  await edited.fill('Split brain')
  await page.mouse.click(2, 2)
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click()
  await expect(page.locator('.topic').getByText('Split brain', { exact: true })).toBeVisible()

  await test.step('a text that is too long stays whole, with a message in sight', async () => {
    await field.focus()
    await page.keyboard.insertText('x'.repeat(147))
    await expect(page.locator('.field-error', { hasText: /\b140\b/ })).toBeInViewport()
    await expect(field).toHaveValue('x'.repeat(147))
  })
})

test('a phone scrolls to a new topic, unless the next one is being typed', async ({ page, aBoard }) => {
  await openBoardWithTopics(page, await aBoard('Eight topics'))
  const field = topicField(page)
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

test('a topic has the same color on the board, the event’s page and the wall', async ({ page, aBoard }) => {
  const board = await aBoard('Eight colors')
  await openBoardWithTopics(page, board)
  const colorOf = (hasText: string) =>
    page
      .locator('.topic, .sticky-note', { hasText })
      .evaluate((note) => getComputedStyle(note).getPropertyValue('--paper'))
  const onBoard = await Promise.all(titles.map(colorOf))
  expect(new Set(onBoard).size).toBe(6)

  for (const path of [paths.event(board.slug), paths.wallScreen(board.slug)]) {
    await page.goto(path)
    expect(await Promise.all(titles.map(colorOf)), path).toEqual(onBoard)
  }
})
