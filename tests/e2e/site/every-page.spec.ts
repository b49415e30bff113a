import { expect, type Page } from '@playwright/test'
import { helpSections } from '#components/layout/help-sections.ts'
import { paths } from '#lib/paths'
import { dontWaitForScripts, test } from '#tests/e2e/support/browser'
import { listenForComplaints } from '#tests/e2e/support/complaints'
import {
  axeFindings,
  focusFindings,
  sidewaysFindings,
  spacingFindings,
  trackRepeatedParts,
} from '#tests/support/browser/looks'
import { knowSite } from '#tests/support/sites/known'
import { addressesFor } from '#tests/support/sites/pages'
import { signInAs } from '#tests/support/sites/site'
import { openPage } from './crawl.ts'

const wide = { width: 1440, height: 800 }
/** A window of 1280 x 1024, zoomed to 400%. */
const zoomed = { width: 320, height: 256 }

test.describe.configure({ mode: 'parallel', timeout: 900_000 })
test.use({ viewport: wide })
test.beforeEach(({ page }) => dontWaitForScripts(page))

const repeatedPartsOf = trackRepeatedParts()

function headingFindings(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const { length } = [...document.querySelectorAll('h1')].filter((heading) =>
      heading.checkVisibility({ visibilityProperty: true }),
    )
    return length === 1 ? [] : [`shows ${length} main headings`]
  })
}

async function look(page: Page): Promise<string[]> {
  const except = await repeatedPartsOf(page)
  return [
    ...(await headingFindings(page)),
    ...(await sidewaysFindings(page)),
    ...(await axeFindings(page, undefined, 'html', except)),
    ...(await spacingFindings(page)),
    ...(await focusFindings(page, except)),
  ]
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

test('every page for a visitor passes all checks, and has the same text without JavaScript', async ({
  page,
  browser,
}) => {
  const complaints = await listenForComplaints(page.context())
  const known = await knowSite(page.request)
  // Boards have other styles without JavaScript.
  const plain = await browser.newPage({ javaScriptEnabled: false, viewport: wide })

  for (const { address, live } of addressesFor('visitor', known)) {
    const answer = await openPage(page, { address, live })
    expect.soft(await look(page), address).toEqual([])

    if (live) {
      expect((await plain.goto(address))?.status(), address).toBe(200)
      expect.soft(await headingFindings(plain), `${address} without JavaScript`).toEqual([])
    } else {
      const { now, before } = await words(page, await answer.text())
      expect.soft(before, address).toBe(now)
    }
  }
  expect(complaints).toEqual([])
  await plain.context().close()
})

test('every page for an organizer passes all checks, and each in Organize links to its section of Help', async ({
  page,
}) => {
  const complaints = await listenForComplaints(page.context())
  const known = await knowSite(page.request)
  await signInAs(page, 'organizer')
  const helpLinks = new Set<string | null | undefined>()

  for (const { address, live } of [...addressesFor('member', known), ...addressesFor('organizer', known)]) {
    await openPage(page, { address, live })
    expect.soft(await look(page), address).toEqual([])
    if (!address.startsWith(paths.organize())) continue

    const help = await page.evaluate(() =>
      document.querySelector('.organize-links [target=_blank]')?.getAttribute('href'),
    )
    expect.soft(Object.values(helpSections), address).toContain(help)
    helpLinks.add(help)
  }
  expect(helpLinks.size).toBeGreaterThan(25)

  await page.setViewportSize(zoomed)
  await openPage(page, { address: paths.organize(), live: false })
  expect(await spacingFindings(page), 'the overview, zoomed').toEqual([])
  expect(complaints).toEqual([])
})
