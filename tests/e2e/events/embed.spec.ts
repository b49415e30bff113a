import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { axeFindings } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs, unfold } from '#tests/support/sites/site'

/** Shows this HTML on another origin. It differs only in its port, so the browser may send the site's cookies. */
async function onOtherSite(page: Page, html: string, look: () => Promise<void>): Promise<void> {
  const server = createServer((_, response) =>
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(html),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    await look()
  } finally {
    server.close().closeAllConnections()
  }
}

test('another site shows both snippets, and can frame no other page', async ({ browser, baseURL }) => {
  const page = await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage()
  await signInAs(page, 'organizer')
  await page.goto('/organize/settings')
  await unfold(page, 'On other sites')
  const frame = await page.getByLabel('HTML for a website').inputValue()
  const [, picture] = /!\[.*?\]\((.*?)\)/.exec(await page.getByLabel('Markdown for a README').inputValue()) ?? []
  await page.setViewportSize({ width: 320, height: 800 })
  await onOtherSite(
    page,
    `${frame}<img src="${picture}"><iframe name="other" src="${baseURL}/events"></iframe>`,
    async () => {
      const embed = page.locator('iframe').first().contentFrame()
      const links = embed.getByRole('listitem').getByRole('link')
      await expect(links.first()).toBeVisible()
      const width = (img: HTMLImageElement) => img.naturalWidth
      await expect.poll(() => embed.locator('img').first().evaluate(width)).toBeGreaterThan(0)
      expect(await page.locator('img').evaluate(width)).toBe(1200)
      expect(
        await embed
          .locator('html')
          .evaluate((html) => [html.scrollHeight - html.clientHeight, html.scrollWidth - html.clientWidth]),
      ).toEqual([0, 0])
      await expect(embed.locator('script')).toHaveCount(0)
      expect(page.frames().map((one) => one.url())).toContain('chrome-error://chromewebdata/')
      const title = String(await links.first().locator('strong').textContent())
      const [opened] = await Promise.all([page.context().waitForEvent('page'), links.first().click()])
      await expect(opened.getByRole('heading', { level: 1 })).toHaveText(title)
    },
  )
  for (const theme of ['light', 'dark']) {
    await page.goto(`/embed?theme=${theme}`)
    expect(await axeFindings(page)).toEqual([])
  }
})

// Website builders may put the frame in a sandbox. Its links then need one of these sets of permissions.
for (const sandbox of [
  'allow-popups allow-popups-to-escape-sandbox',
  'allow-popups allow-same-origin allow-scripts allow-forms',
])
  test(`the frame leads to an RSVP in a sandbox with ${sandbox}`, async ({ page, baseURL }) => {
    const { slug } = await aMeeting('Tea in a frame')
    const html = `<iframe sandbox="${sandbox}" width="500" height="400" srcdoc="<iframe src='${baseURL}/embed' height='360'></iframe>"></iframe>`
    await onOtherSite(page, html, async () => {
      const link = page.frameLocator('iframe').frameLocator('iframe').getByRole('link').first()
      await expect
        .poll(() => link.locator('img').evaluate((img: HTMLImageElement) => img.naturalWidth))
        .toBeGreaterThan(0)
      const title = String(await link.locator('strong').textContent())
      const [opened] = await Promise.all([page.context().waitForEvent('page'), link.click()])
      await expect(opened.getByRole('heading', { level: 1 })).toHaveText(title)
      // The tab keeps its sandbox. The frame's first event may be another test's, and take no RSVPs.
      await opened.goto(`${baseURL}/events/${slug}`)
      const form = opened.locator('form[action$="/rsvps"]')
      await form.locator('[name=name]').fill('Ana')
      await form.locator('[name=email]').fill(`${newId()}@example.org`)
      await saveSeatButton(form).click()
      await expect(opened.getByText('Check your email').first()).toBeVisible()
    })
  })

test('scripts of another site read the feeds and events as a visitor, and nothing else', async ({
  browser,
  baseURL,
}) => {
  const page = await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage()
  await signInAs(page, 'organizer')
  const title = `Draft ${newId()}`
  const data = { title, date: '2098-05-13', startTime: '18:00', endTime: '19:00', mode: 'online' }
  await expect(await page.request.post('/api/organize/events', { data })).toBeOK()
  expect(await (await page.request.get('/api/events')).text()).toContain(title)
  const foreign = await page.request.get('/api/events', { headers: { origin: 'https://other.example.org' } })
  expect(await foreign.text()).not.toContain(title)
  await onOtherSite(page, '<p>Another site', async () => {
    const read = (path: string, credentials: RequestCredentials = 'same-origin') =>
      page.evaluate(
        ([url, credentials]) =>
          fetch(url, { credentials }).then(
            (answer) => answer.text(),
            () => 'refused',
          ),
        [baseURL + path, credentials] as const,
      )
    expect(await read('/calendar.ics')).toContain('BEGIN:VEVENT')
    expect(await read('/feed.xml')).toContain('<entry>')
    expect(JSON.parse(await read('/feed.json')).items.length).toBeGreaterThan(0)
    const events = await read('/api/events?limit=1000')
    expect(JSON.parse(events).events.length).toBeGreaterThan(0)
    expect(events).not.toContain(title)
    expect(await read('/api/events', 'include')).toBe('refused')
    for (const path of ['/', '/api/own-data', '/api/organize/events']) expect(await read(path)).toBe('refused')
  })
})
