import type { HTMLButtonElement } from 'happy-dom'
import { expect, it } from 'vitest'
import { requestOfPress } from '#tests/site/support/form-request'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'

/** Presses a button as a browser does, which names the page that it comes from. */
async function choose(page: PlainPage, name: string): Promise<void> {
  const { url, ...form } = requestOfPress(page.find<HTMLButtonElement>('button', name))
  const headers = { accept: 'text/html', origin: siteUrl, referer: page.url }
  await page.goto((await page.request.fetch(url, { ...form, headers })).url())
}

const themeOf = (page: PlainPage) => page.find('body').ownerDocument.documentElement.getAttribute('data-theme')

it('changes the theme with a plain form, and returns to the page', async () => {
  const page = await aPlainPage()
  await page.goto('/resources?kind=book')

  await choose(page, 'Dark colors')
  expect(page.url).toBe(`${siteUrl}/resources?kind=book`)
  expect(themeOf(page)).toBe('dark')
  expect(page.find('button', 'Dark colors').getAttribute('aria-pressed')).toBe('true')

  await choose(page, 'Match my device')
  expect(themeOf(page)).toBeNull()
})
