import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'

it('tells a visitor why suggesting a link needs signing in', async () => {
  const page = await aPlainPage()
  await page.goto('/resources')

  await page.follow('Add a link')

  expect(page.text()).toContain('so that the organizers know who it’s from')
})
