import { expect, type Locator, type Page, type Request } from '@playwright/test'
import { outagePage } from '#lib/http/response/outage-page'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { freshAddress } from '#tests/support/sites/site'

const pathOf = (request: Request) => new URL(request.url()).pathname

/** Whether a script asks for the content of this page. */
const asksFor = (path: string) => (request: Request) => pathOf(request) === path && 'rsc' in request.headers()

function recordRequests(page: Page): Request[] {
  const requests: Request[] = []
  page.on('request', (request) => requests.push(request))
  return requests
}

/** Does something to a link, and waits until its page has been fetched. */
async function prefetch(link: Locator, act = () => link.hover()): Promise<void> {
  const path = String(await link.getAttribute('href'))
  const [request] = await Promise.all([link.page().waitForRequest(asksFor(path)), act()])

  // Chromium sometimes reports a response that was read as a stream as aborted, so `requestfinished` may not come.
  await link.page().waitForFunction((url) => performance.getEntriesByName(url).length > 0, request.url())
}

/** Follows a link, and counts the requests for its page. */
async function countRequestsOfClick(link: Locator): Promise<number> {
  const path = String(await link.getAttribute('href'))
  const requests = recordRequests(link.page())

  await link.click()
  await expect(link.page()).toHaveURL(path)
  return requests.filter(asksFor(path)).length
}

const menuLink = (page: Page, name: string) => page.getByRole('banner').getByRole('link', { name, exact: true })
const heading = (page: Page) => page.getByRole('heading', { level: 1 })

test('after hover, focus or touch, a click needs no request, and each visit gets a page of its own', async ({
  page,
}) => {
  await page.goto(paths.about())
  const requests = recordRequests(page)
  const visits: [name: string, approach: (link: Locator) => Promise<void>][] = [
    ['Notes', (link) => link.hover()],
    ['Events', (link) => link.focus()],
    ['Notes', (link) => link.dispatchEvent('touchstart')],
    ['Events', (link) => link.hover()],
  ]

  for (const [name, approach] of visits) {
    const link = menuLink(page, name)
    await page.evaluate(() => performance.clearResourceTimings())
    await prefetch(link, () => approach(link))

    expect(await countRequestsOfClick(link)).toBe(0)
    await expect(heading(page)).toHaveText(name)
    await expect(page).toHaveTitle(new RegExp(`^${name}`))
  }
  expect(requests.filter((request) => request.isNavigationRequest())).toEqual([])
})

test('a form in another tab discards a prefetched page', async ({ page, context }) => {
  const event = await aMeeting('A form after a prefetch')
  const other = await context.newPage()
  await other.goto(paths.event(event.slug))
  await other.getByLabel('Your name').fill('Ada')
  await other.getByLabel('Email').fill(freshAddress('ada'))

  await page.goto(paths.about())
  await prefetch(menuLink(page, 'Notes'))
  const heard = await page.evaluateHandle(() => {
    const channel = new BroadcastChannel('own-changes')
    return { message: new Promise((resolve) => channel.addEventListener('message', () => resolve(null))) }
  })

  await saveSeatButton(other).click()
  await heard.evaluate(({ message }) => message)
  expect(await countRequestsOfClick(menuLink(page, 'Notes'))).toBe(1)
})

test('a click shows its page, whatever becomes of the prefetch', async ({ page }) => {
  await page.goto(paths.about())

  await test.step('if it arrives after the click, nothing more is asked for', async () => {
    const requests = recordRequests(page)
    const clicked = Promise.withResolvers<void>()
    await page.route('**/notes?_rsc*', (route) => clicked.promise.then(() => route.continue()))

    await menuLink(page, 'Notes').click()
    clicked.resolve()
    await expect(heading(page)).toHaveText('Notes')
    expect(requests.filter(asksFor(paths.allNotes()))).toHaveLength(1)
  })

  await test.step('if it fails after the click, the page comes all the same', async () => {
    const clicked = Promise.withResolvers<void>()
    await page.route('**/events?_rsc', (route) => clicked.promise.then(() => route.abort()))

    await menuLink(page, 'Events').click()
    clicked.resolve()
    await expect(heading(page)).toHaveText('Events')
  })

  await test.step('if it gets the outage page, the address is loaded as a whole page', async () => {
    await page.route('**/notes?_rsc*', (route) =>
      route.fulfill({ status: 503, contentType: 'text/html; charset=utf-8', body: outagePage('') }),
    )
    const requests = recordRequests(page)

    await menuLink(page, 'Notes').click()
    await expect(heading(page)).toHaveText('Notes')
    expect(requests.filter((request) => request.isNavigationRequest()).map(pathOf)).toEqual([paths.allNotes()])
  })
})

const boardLink = (page: Page) => page.getByRole('link', { name: 'Propose a topic' }).first()
const scriptLoadedAhead = 'head script[fetchpriority=low]'

test('an idle event’s page loads the board’s scripts, and never the board', async ({ page }) => {
  const event = await aMeeting('Scripts ahead')
  const before = recordRequests(page)
  await page.goto(paths.event(event.slug))
  await expect(page.locator(scriptLoadedAhead).first()).toBeAttached()

  await boardLink(page).focus()
  await prefetch(menuLink(page, 'Notes'))
  expect(before.map(pathOf).filter((path) => path.includes('/board'))).toEqual([])

  const loadedAhead = before.map(pathOf)
  const after = recordRequests(page)
  await boardLink(page).click()
  await expect(page.locator('.board')).toBeVisible()
  const files = after.map(pathOf).filter((path) => /\.(?:js|css)$/.test(path))

  // The prefetch of Notes may still have been loading that page's own scripts.
  const htmlOf = async (address: string) => (await page.request.get(address)).text()
  const [notesHtml, boardHtml] = [await htmlOf(paths.allNotes()), await htmlOf(page.url())]
  const isOnlyForNotes = (path: string) => notesHtml.includes(path) && !boardHtml.includes(path)
  expect(files.filter((path) => !loadedAhead.includes(path) && !isOnlyForNotes(path))).toEqual([])
})

test('a prefetch of an event’s page does not load the board’s scripts', async ({ page }) => {
  await page.goto(paths.events())
  const link = page.locator('main a[href^="/events/"]:not([href*="/board"], [href*="#"])').first()
  await prefetch(link)
  await expect(page.locator(scriptLoadedAhead).first()).toBeAttached()
  const before = await page.locator(scriptLoadedAhead).count()

  await link.click()
  await expect.poll(() => page.locator(scriptLoadedAhead).count()).toBeGreaterThan(before)
})

test('the board opens after its scripts have failed to load ahead', async ({ page }) => {
  const event = await aMeeting('Scripts that failed')
  await page.addInitScript(() => {
    Object.assign(window, { requestIdleCallback: (work: unknown) => Object.assign(window, { becomeIdle: work }) })
  })
  await page.goto(paths.event(event.slug))
  await page.waitForFunction('window.becomeIdle')

  await page.route('**/_next/static/**', (route) => route.abort())
  const failed = page.waitForEvent('requestfailed', (request) => request.resourceType() === 'script')
  await Promise.all([failed, page.evaluate('becomeIdle()')])
  await page.unrouteAll({ behavior: 'wait' })

  await boardLink(page).click()
  await expect(page.locator('.board')).toBeVisible()
})
