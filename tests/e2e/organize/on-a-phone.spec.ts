import { type Browser, expect, type Page } from '@playwright/test'
import { type Language, offeredLanguages } from '#lib/language'
import { paths } from '#lib/paths'
import { hydrated, test } from '#tests/e2e/support/browser'
import { visit } from '#tests/pictures/state'
import { knowSite } from '#tests/support/sites/known'
import { OwnSite } from '#tests/support/sites/own-site'
import { addressesFor } from '#tests/support/sites/pages'
import { monthlyMeeting, openRowMenu, signInAs } from '#tests/support/sites/site'

let site: OwnSite

test.beforeEach(async () => {
  // The sample in local mode has the most notices.
  site = await OwnSite.startWithSample('organize-on-a-phone')
})
test.afterEach(() => site.remove())

async function organizersPhone(browser: Browser, javaScriptEnabled: boolean): Promise<Page> {
  const phone = { viewport: { width: 375, height: 664 }, isMobile: true, hasTouch: true }
  const page = await browser.newPage({ ...phone, baseURL: site.url, javaScriptEnabled })
  await signInAs(page, 'organizer')
  return page
}

/** Measures what stands above the page's content, in the browser. */
function measureTop() {
  const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect()
  const wordsBox = (element: Element) => {
    const range = document.createRange()
    range.selectNode([...element.childNodes].find((node) => node.nodeType === Node.TEXT_NODE) ?? element)
    return range.getBoundingClientRect()
  }
  const links = [...document.querySelectorAll('.tabs a, .organize-bar > .event-links a')]
  const shown = links
    .filter((link) => link.checkVisibility())
    .map((link) => ({ isTab: link.matches('.tabs a'), box: link.getBoundingClientRect(), words: wordsBox(link) }))
  const gaps = shown.flatMap((one) =>
    shown
      .filter(({ box }) => box.top === one.box.top && box.left > one.box.left)
      .map(({ words }) => words.left - one.words.right),
  )
  const header = document.querySelector('.event-header')

  return {
    bar: Number(boxOf('.organize-bar')?.height),
    notices: Number(boxOf('main')?.top) - Number(boxOf('.organize-bar')?.bottom),
    rows: new Set(shown.filter(({ isTab }) => isTab).map(({ box }) => box.top)).size,
    title: Number(boxOf('h1')?.top),
    lowestTab: Math.min(...shown.map(({ box }) => box.height)),
    smallestGap: Math.min(...gaps),
    outside: shown.filter(({ box }) => box.left < 0 || box.right > 375).length,
    hidden: links.length - shown.length,
    search: boxOf('.toolbar input[type=search]')?.width ?? Number.POSITIVE_INFINITY,
    hasPublicFrame: document.querySelector('.site-header, .site-footer') !== null,
    event: header && {
      header: JSON.stringify([header.textContent, boxOf('h1'), boxOf('.tabs')]),
      content: Number(boxOf('main > :last-child')?.top),
      firstGuest: boxOf('.toolbar ~ table tbody bdi')?.bottom ?? null,
    },
  }
}

type Top = ReturnType<typeof measureTop>

async function measureAt(page: Page, address: string): Promise<Top> {
  await visit(page, address)
  await expect.poll(() => page.evaluate(() => document.fonts.status)).toBe('loaded')
  return page.evaluate(measureTop)
}

function faultsOf({
  bar,
  notices,
  rows,
  title,
  lowestTab,
  smallestGap,
  outside,
  hidden,
  event,
  ...top
}: Top): string[] {
  // A missing element measures NaN, which the negated comparisons report too.
  return [
    top.hasPublicFrame && 'the public header or footer',
    !(bar <= 48) && `a bar of ${bar} px`,
    !(notices <= 30) && `notices of ${notices} px`,
    rows > (event ? 1 : 2) && `${rows} rows of tabs`,
    !(title <= 210) && `a title at ${title} px`,
    lowestTab < 44 && `a tab of ${lowestTab} px`,
    smallestGap < 11.99 && `tabs ${smallestGap} px apart`,
    outside > 0 && 'a tab off the screen',
    top.search < 140 && `a search field of ${top.search} px`,
    hidden > 0 && `${hidden} hidden tabs`,
    event && !(event.content <= 240) && `content at ${event.content} px`,
    event?.firstGuest && event.firstGuest > 400 && `a first guest’s name that ends at ${event.firstGuest} px`,
  ].filter((fault) => typeof fault === 'string')
}

async function switchLanguage(page: Page, language: Language): Promise<void> {
  await visit(page, paths.organizeSettings())
  await page.locator('select[name=language]').selectOption(language)
  await Promise.all([page.waitForEvent('load'), page.locator('input[name=name]').press('Enter')])
  await expect(page.locator('html')).toHaveAttribute('lang', language)
}

test('in every language, Organize has one bar, and an event one header with one row of tabs', async ({ browser }) => {
  // About 200 pages. They load faster without JavaScript, which changes nothing above the content.
  test.slow()
  const page = await organizersPhone(browser, false)
  const known = await knowSite(page.request)
  const addresses = addressesFor('organizer', known)
    .map(({ address }) => address)
    .filter((address) => address.startsWith(paths.organize()))
    .concat(paths.organizeImport(known.event.id))
  expect(addresses.length).toBeGreaterThan(35)
  const ofEvent = addresses.filter((address) => /^\/organize\/(events\/(?!new)|import\?)/.test(address))

  const faults: string[] = []
  for (const language of offeredLanguages) {
    await switchLanguage(page, language)
    const tops = new Map<string, Top>()
    for (const address of addresses) tops.set(address, await measureAt(page, address))

    for (const [address, top] of tops) faults.push(...faultsOf(top).map((fault) => `${language} ${address}: ${fault}`))
    const headers = new Set(ofEvent.map((address) => tops.get(address)?.event?.header))
    expect([...headers], language).toEqual([expect.any(String)])
    expect(tops.get(paths.organizeGuests(known.event.id))?.event?.firstGuest, language).toEqual(expect.any(Number))
  }
  expect(faults).toEqual([])
  await page.context().close()
})

test('the overview is short, and a date of a series is canceled from its menu', async ({ browser }) => {
  const page = await organizersPhone(browser, true)
  const { id, slug } = await monthlyMeeting(page.request)
  await visit(page, paths.organizeEvent(id))
  await expect(page.getByRole('main').locator('.button-primary')).toHaveCount(1)
  expect((await page.locator('.event-header p').boundingBox())?.height).toBeLessThan(30)
  const board = page.getByRole('link', { name: 'Board', exact: true })
  await expect(board).toBeInViewport({ ratio: 1 })
  await expect(board).toHaveAttribute('href', paths.board(slug))

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const copy = page.getByRole('button', { name: 'Copy', exact: true })
  await expect(copy).toBeInViewport({ ratio: 1 })
  await copy.click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(`${site.url}${paths.event(slug)}`)
  const [field, button] = [await page.getByLabel('Link to the event').boundingBox(), await copy.boundingBox()]
  expect(field?.height).toBeLessThan(50)
  expect(Math.abs(Number(field?.y) - Number(button?.y))).toBeLessThan(5)

  await page.getByRole('link', { name: 'Edit event' }).click()
  await expect(page.getByRole('link', { name: 'Cancel event' })).toBeInViewport({ ratio: 1 })
  await page.getByRole('link', { name: 'Overview' }).click()
  await page.getByRole('link', { name: 'All dates of this series' }).click()
  const date = page.getByRole('table', { name: 'Upcoming dates' }).getByRole('row').nth(1)
  const cancel = date.getByRole('link', { name: /^Cancel the event on \w+ \d/ })
  await expect(date).toBeVisible()
  await hydrated(page)
  await page.setViewportSize({ width: 390, height: 340 })
  await date.evaluate((row) => row.scrollIntoView({ block: 'end' }))
  await openRowMenu(date)
  await expect(cancel).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
  await expect(cancel).toBeHidden()
  await expect(date.locator('summary')).toBeFocused()
  await openRowMenu(date)
  await cancel.click()
  await expect(page).toHaveURL(/\/cancel$/)
  await page.context().close()
})
