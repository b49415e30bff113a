import { expect, type Page } from '@playwright/test'
import { open, test } from './boards.ts'

/** Replaces each text node with a `<font>` element, as Chrome's translation does. */
async function translate(page: Page): Promise<void> {
  await page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const texts: Text[] = []
    while (walker.nextNode()) texts.push(walker.currentNode as Text)
    for (const text of texts) {
      if (!/\p{L}/u.test(text.data) || text.parentElement?.closest('script, style, font')) continue
      const font = document.createElement('font')
      font.textContent = text.data.toUpperCase()
      text.replaceWith(font)
    }
  })
}

/** Restores the text, as "Show original" does. */
async function showOriginal(page: Page, selector: string): Promise<void> {
  await page.evaluate((within) => {
    for (const font of document.querySelectorAll(`${within} font`)) font.replaceWith(font.previousSibling ?? '')
  }, selector)
}

test('a board stays live and consistent while the browser translates it', async ({ page, aBoard }) => {
  const board = await aBoard('Translated')
  const topicId = await board.moderate({ type: 'propose', title: 'Tea' })
  // The header names the phase only once a moderator has begun.
  for (const phase of ['voting', 'collecting']) await board.setPhase(phase)
  const crashes: string[] = []
  page.on('pageerror', ({ message }) => crashes.push(message))
  await open(page, board.url)
  const phase = page.locator('h1 + p')

  await translate(page)
  await expect(phase).toHaveText(/^COLLECTING/)
  await showOriginal(page, 'h1 + p')
  await expect(phase).toHaveText(/^Collecting/)
  await translate(page)
  await board.setPhase('voting')
  await expect(phase).toHaveText(/^Voting/)
  await expect(phase).not.toContainText('COLLECTING')
  for (const next of ['Discussing', 'Collecting', 'Discussing']) {
    await translate(page)
    await board.setPhase(next.toLowerCase())
    await expect(phase).toHaveText(new RegExp(`^${next}`))
  }
  await translate(page)
  await board.moderate({ type: 'start-topic', topicId })
  await expect(page.getByText('Discussing now')).toBeVisible()
  await translate(page)
  await board.setPhase('closed')
  await expect(page.getByText('This board is closed.')).toBeVisible()
  expect(crashes).toEqual([])
})
