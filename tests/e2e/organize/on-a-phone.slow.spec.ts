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
  const phone = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true }
  const page = await browser.newPage({ ...phone, baseURL: site.url, javaScriptEnabled })
  await signInAs(page, 'organizer')
  return page
}

/** Measures what stands above the page's title, in the browser. */
function measureTop() {
  const wordsBox = (element: Element) => {
    const range = document.createRange()
    range.selectNode([...element.childNodes].find((node) => node.nodeType === Node.TEXT_NODE) ?? element)
    return range.getBoundingClientRect()
  }
  const links = [...document.querySelectorAll('.organize-nav a')]
  const tabs = links
    .filter((link) => link.checkVisibility())
    .map((link) => ({ box: link.getBoundingClientRect(), words: wordsBox(link) }))
  const gaps = tabs.flatMap((one) =>
    tabs
      .filter(({ box }) => box.top === one.box.top && box.left > one.box.left)
      .map(({ words }) => words.left - one.words.right),
  )
  const topOf = (selector: string) => Number(document.querySelector(selector)?.getBoundingClientRect().top)

  return {
    notices: topOf('main') - Number(document.querySelector('.site-header')?.getBoundingClientRect().bottom),
    rows: new Set(tabs.map(({ box }) => box.top)).size,
    title: topOf('h1'),
    lowestTab: Math.min(...tabs.map(({ box }) => box.height)),
    smallestGap: Math.min(...gaps),
    outside: tabs.filter(({ box }) => box.left < 0 || box.right > innerWidth).length,
    hidden: links.length - tabs.length,
  }
}

async function faultsAt(page: Page, address: string): Promise<string[]> {
  await visit(page, address)
  await expect.poll(() => page.evaluate(() => document.fonts.status)).toBe('loaded')
  const { notices, rows, title, lowestTab, smallestGap, outside, hidden } = await page.evaluate(measureTop)
  // Inside an event, the link back to Events replaces the four other sections.
  const replaced = /^\/organize\/events\/(?!new)/.test(address) ? 4 : 0

  return [
    notices > 30 && `notices of ${notices} px`,
    rows > 3 && `${rows} rows of tabs`,
    rows <= 2 && title > 210 && `a title at ${title} px`,
    lowestTab < 44 && `a tab of ${lowestTab} px`,
    smallestGap < 11.99 && `tabs ${smallestGap} px apart`,
    outside > 0 && 'a tab off the screen',
    hidden !== replaced && `${hidden} hidden tabs`,
  ].flatMap((fault) => (fault ? `${address}: ${fault}` : []))
}

async function switchLanguage(page: Page, language: Language): Promise<void> {
  await visit(page, paths.organizeSettings())
  await page.locator('select[name=language]').selectOption(language)
  await Promise.all([page.waitForEvent('load'), page.locator('input[name=name]').press('Enter')])
  await expect(page.locator('html')).toHaveAttribute('lang', language)
}

test('in every language, one line of notices and at most three rows of tabs stand above the title', async ({
  browser,
}) => {
  // About 200 pages. They load faster without JavaScript, which changes nothing above the title.
  test.slow()
  const page = await organizersPhone(browser, false)
  const addresses = addressesFor('organizer', await knowSite(page.request))
    .map(({ address }) => address)
    .filter((address) => address.startsWith(paths.organize()))
  expect(addresses.length).toBeGreaterThan(35)

  const faults: string[] = []
  for (const language of offeredLanguages) {
    await switchLanguage(page, language)
    for (const address of addresses)
      faults.push(...(await faultsAt(page, address)).map((fault) => `${language} ${fault}`))
  }
  expect(faults).toEqual([])
  await page.context().close()
})

test('the overview is short, and a date of a series is canceled from its menu', async ({ browser }) => {
  const page = await organizersPhone(browser, true)
  const { id, slug } = await monthlyMeeting(page.request)
  await visit(page, paths.organizeEvent(id))
  const card = page.locator('section', { has: page.getByRole('heading', { level: 1 }) })
  await expect(card.getByRole('term')).toHaveCount(3)
  await expect(card.locator('.button-primary')).toHaveCount(1)
  expect((await card.getByText(/6:00/).boundingBox())?.height).toBeLessThan(25)
  const board = page.getByRole('link', { name: 'Board', exact: true })
  await expect(board).toBeInViewport({ ratio: 1 })
  await expect(board).toHaveAttribute('href', paths.board(slug))

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const copy = page.getByRole('button', { name: 'Copy', exact: true })
  await copy.click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(`${site.url}${paths.event(slug)}`)
  const [field, button] = [await page.getByLabel('Link to the event').boundingBox(), await copy.boundingBox()]
  expect(field?.height).toBeLessThan(50)
  expect(Math.abs(Number(field?.y) - Number(button?.y))).toBeLessThan(5)

  await page.getByRole('link', { name: 'All dates of this series' }).click()
  const date = page.getByRole('table', { name: 'Upcoming dates' }).getByRole('row').nth(1)
  const cancel = date.getByRole('link', { name: 'Cancel event' })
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
