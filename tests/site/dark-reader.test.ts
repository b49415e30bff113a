import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'

it('asks Dark Reader to leave the site’s own dark theme alone', async () => {
  const page = await aPlainPage()

  await page.goto('/')

  expect(page.findAll('head > meta[name=darkreader-lock]')).toHaveLength(1)
})
