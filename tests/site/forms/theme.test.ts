import { expect, it } from 'vitest'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'

const themeOf = (page: PlainPage) => page.find('body').ownerDocument.documentElement.getAttribute('data-theme')

it('changes the theme with a plain form, and returns to the page', async () => {
  const page = await aPlainPage()
  await page.goto('/resources?kind=book')

  await page.press('Dark colors')
  expect(page.url).toBe(`${siteUrl}/resources?kind=book`)
  expect(themeOf(page)).toBe('dark')
  expect(page.find('button', 'Dark colors').getAttribute('aria-pressed')).toBe('true')

  await page.press('Match my device')
  expect(themeOf(page)).toBeNull()
})
