import { expect, type Page, type Response } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { listenForComplaints } from '#tests/e2e/support/complaints'
import {
  axeFindings,
  focusFindings,
  sharedParts,
  sidewaysFindings,
  spacingFindings,
} from '#tests/support/browser/looks'
import { knowSite } from '#tests/support/sites/known'
import { addressesFor, type Visit } from '#tests/support/sites/pages'
import { signInAs } from '#tests/support/sites/site'

test.describe.configure({ mode: 'parallel' })

async function open(page: Page, { address, live }: Visit): Promise<Response | null> {
  const answer = await page.goto(address)
  expect(answer?.status(), address).toBe(200)
  await expect(page.getByRole('heading', { level: 1 }), address).toBeVisible()
  if (live) await expect(page.locator('.connection.on')).toBeVisible()
  return answer
}

const large = { width: 1440, height: 800 }
/** Equals 1280 x 1024 at 400 % zoom. There, axe checks only the size of targets. */
const small = { width: 320, height: 256 }

/** The headers and footers that have been looked at, with the size of the window. */
const checked = new Set<string>()

async function lookIn(page: Page, size: typeof large): Promise<string[]> {
  if (page.viewportSize()?.width !== size.width) await page.setViewportSize(size)
  const parts = (await sharedParts(page)).map(([selector, html]) => ({ selector, key: `${size.width} ${html}` }))
  const known = parts.filter(({ key }) => checked.has(key)).map(({ selector }) => selector)
  for (const { key } of parts) checked.add(key)
  const found = [
    ...(await sidewaysFindings(page)),
    ...(await axeFindings(page, size === small ? ['target-size'] : undefined, 'html', known)),
    ...(await spacingFindings(page)),
    ...(await focusFindings(page, known)),
  ]
  return found.map((line) => `at ${size.width} px: ${line}`)
}

/** The problems of the current page at both window sizes. Begins with the current size, as changing it takes time. */
async function look(page: Page): Promise<string[]> {
  const [first, second] =
    page.viewportSize()?.width === small.width ? ([small, large] as const) : ([large, small] as const)
  return [...(await lookIn(page, first)), ...(await lookIn(page, second))]
}

const day = String.raw`\w+, \w+ \d+, (?:\d{4}, )?`

/** An event's time for the reader, whose zone only scripts know; here it is UTC. It may end on the next day. */
const readersTime = new RegExp(String.raw`Your time: ${day}[\d:]+(?: [AP]M)? – (?:${day})?[\d:]+ [AP]M \(UTC\)`, 'g')

/** Text without the reader's time. Only scripts write the @ of the organizers' address, and know of a share sheet. */
const flat = (text: string) =>
  text
    .replace(/\s+/g, ' ')
    .replace(readersTime, ' ')
    .replaceAll(' (at) ', '@')
    .replace('Copy link', 'Share')
    .replace(/ +/g, ' ')
    .trim()

/** The visible text of the page, and that of the HTML as it was served, which is what people without JavaScript read. */
async function words(page: Page, served: string): Promise<{ now: string; before: string }> {
  const texts = await page.evaluate((html) => {
    const main = document.querySelector('main') as HTMLElement
    const before = new DOMParser().parseFromString(html, 'text/html').querySelector('main') as HTMLElement
    // biome-ignore lint/performance/useDomNodeTextContent: what is hidden is not read
    const read = (element: HTMLElement) => element.innerText
    const now = read(main)
    main.replaceWith(before)
    const texts = { now, before: read(before) }
    before.replaceWith(main)
    return texts
  }, served)
  return { now: flat(texts.now), before: flat(texts.before) }
}

test('every page for a visitor passes all checks, small and large, and has the same text without JavaScript', async ({
  page,
  browser,
}) => {
  test.setTimeout(900_000)
  const complaints = await listenForComplaints(page.context())
  await page.setViewportSize(large)
  const known = await knowSite(page.request)
  // Boards have other styles without JavaScript.
  const plain = await browser.newPage({ javaScriptEnabled: false, viewport: large })
  for (const seen of addressesFor('visitor', known)) {
    const answer = await open(page, seen)
    expect.soft(await look(page), seen.address).toEqual([])
    if (seen.live) await open(plain, { ...seen, live: false })
    else {
      const { now, before } = await words(page, (await answer?.text()) ?? '')
      expect.soft(before, seen.address).toBe(now)
    }
  }
  expect(complaints).toEqual([])
  await plain.context().close()
})

test('every page for an organizer passes all checks, small and large', async ({ page }) => {
  test.setTimeout(900_000)
  const complaints = await listenForComplaints(page.context())
  await page.setViewportSize(large)
  const known = await knowSite(page.request)
  await signInAs(page, 'organizer')
  for (const seen of [...addressesFor('member', known), ...addressesFor('organizer', known)]) {
    await open(page, seen)
    expect.soft(await look(page), seen.address).toEqual([])
  }
  expect(complaints).toEqual([])
})
