import { expect } from '@playwright/test'
import { test } from '#tests/support/browser'
import { aMeeting } from '#tests/support/dump'

// Crawlers and link previews run no scripts.
test.use({ javaScriptEnabled: false })

test("the manifest has the community's name, and all linked icons exist", async ({ page, request }) => {
  await page.goto('/')
  const manifest = await (
    await request.get((await page.locator('link[rel=manifest]').getAttribute('href')) ?? '')
  ).json()
  expect(manifest.name).toBe(await page.title())
  const links = await page
    .locator('link[rel=icon], link[rel=apple-touch-icon]')
    .evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''))
  const icons = manifest.icons.map(({ src }: { src: string }) => src)
  expect(links.length).toBe(3)
  for (const address of [...links, ...icons]) {
    const answer = await request.get(address)
    expect(answer.status(), address).toBe(200)
    expect(answer.headers()['content-type'], address).toMatch(/^image\//)
  }
})

test('the site, events and notes have link previews with alternative text', async ({ page, request }) => {
  const { slug } = await aMeeting('A picture with words')
  const seen = new Set<string>()
  for (const address of ['/', '/about', `/events/${slug}`, '/notes/2023-04-06-coffee-chat-01']) {
    await page.goto(address)
    const said = async (name: string) =>
      (await page.locator(`meta[property="${name}"], meta[name="${name}"]`).first().getAttribute('content')) ?? ''
    expect([await said('og:image:width'), await said('og:image:height'), await said('twitter:card')]).toEqual([
      '1200',
      '630',
      'summary_large_image',
    ])
    expect(await said('og:image:alt')).not.toBe('')
    expect(await said('description')).not.toBe('')
    const canonical = (await page.locator('link[rel=canonical]').getAttribute('href')) ?? ''
    expect(new URL(canonical).href).toBe(new URL(address, page.url()).href)
    expect(await said('og:url')).toBe(canonical)
    const picture = await request.get(await said('og:image'))
    expect(picture.headers()['content-type']).toBe('image/png')
    seen.add(picture.url())
  }
  expect(seen.size).toBe(4)
})
