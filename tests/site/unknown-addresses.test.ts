import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'

it.each(['/nowhere', '/events/no-such-event', '/notes/no-such-notes', '/resources?kind=spoon'])(
  'answers %s with 404 and a page',
  async (address) => {
    const page = await aPlainPage()

    await page.goto(address)

    expect(page.status).toBe(404)
    expect(page.findAll('h1')).toHaveLength(1)
  },
)
