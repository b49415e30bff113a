import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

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

test('a board stays live and consistent while the browser translates it', async ({ page, browser }) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('Translated')
  const command = async (type: string, more: object = {}) => {
    const own = newId()
    const answer = await page.request.post(`/api/boards/${id}/commands`, { data: { id: own, type, ...more } })
    expect(answer.ok(), type).toBe(true)
    return own
  }
  const topicId = await command('propose', { title: 'Tea', details: '' })
  // The header names the phase only once a moderator has begun.
  for (const phase of ['voting', 'collecting']) await command('set-phase', { phase })
  const guest = await (await browser.newContext()).newPage()
  const crashes: string[] = []
  guest.on('pageerror', ({ message }) => crashes.push(message))
  await guest.goto(`/events/${slug}/board`)
  await expect(guest.locator('.connection.on')).toBeVisible()
  const phase = guest.locator('h1 + p')

  await translate(guest)
  await expect(phase).toHaveText(/^COLLECTING/)
  await showOriginal(guest, 'h1 + p')
  await expect(phase).toHaveText(/^Collecting/)
  await translate(guest)
  await command('set-phase', { phase: 'voting' })
  await expect(phase).toHaveText(/^Voting/)
  await expect(phase).not.toContainText('COLLECTING')
  for (const next of ['Discussing', 'Collecting', 'Discussing']) {
    await translate(guest)
    await command('set-phase', { phase: next.toLowerCase() })
    await expect(phase).toHaveText(new RegExp(`^${next}`))
  }
  await translate(guest)
  await command('start-topic', { topicId })
  await expect(guest.getByText('Discussing now')).toBeVisible()
  await translate(guest)
  await command('set-phase', { phase: 'closed' })
  await expect(guest.getByText('This board is closed.')).toBeVisible()
  expect(crashes).toEqual([])
  await guest.context().close()
})
