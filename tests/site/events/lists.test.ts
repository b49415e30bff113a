import { expect, it } from 'vitest'
import { hrefOf } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { textOf } from '#tests/support/html'

it.each(['/events', '/'])('has later dates and past events on %s', async (address) => {
  const page = await aPlainPage()

  await page.goto(address)

  expect(page.findAll('h2').map(textOf).join('\n')).toMatch(/Later dates.*Past events/s)
})

it('leads from home to the practice board, and asks for nothing there', async () => {
  const page = await aPlainPage()

  await page.goto('/')

  expect(page.findAll('main :is(input:not([type=hidden]), textarea)')).toHaveLength(0)
  expect(hrefOf(page, 'Try a live board')).toBe('/practice')
})
