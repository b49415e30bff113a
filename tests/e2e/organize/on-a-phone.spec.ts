import { type Browser, expect, type Page } from '@playwright/test'
import { defaultLanguage, type Language, languages, offeredLanguages } from '#lib/language'
import { paths } from '#lib/paths'
import { hydrated, test } from '#tests/e2e/support/browser'
import { layoutFaultsOf, measureTop, smallPhone, wordingFaultsOf } from '#tests/e2e/support/organize-top'
import { visit } from '#tests/pictures/state'
import { OwnSite } from '#tests/support/sites/own-site'
import { monthlyMeeting, openRowMenu, signInAs } from '#tests/support/sites/site'

let site: OwnSite

test.beforeAll(async () => {
  // The sample in local mode has the most notices.
  site = await OwnSite.startWithSample('organize-on-a-phone')
})
test.afterAll(() => site.remove())

async function organizersPhone(browser: Browser, javaScriptEnabled: boolean): Promise<Page> {
  const phone = { viewport: smallPhone, isMobile: true, hasTouch: true }
  const page = await browser.newPage({ ...phone, baseURL: site.url, javaScriptEnabled })
  await signInAs(page, 'organizer')
  return page
}

async function switchLanguage(page: Page, language: Language): Promise<void> {
  await site.rows('UPDATE "Site" SET "language" = $1, "hourCycle" = $2', language, languages[language].hourCycle)
  await expect.poll(async () => (await page.request.get(paths.signIn())).text()).toContain(`<html lang="${language}"`)
}

test('in every language, Organize has one bar, and an event one header with one row of tabs', async ({ browser }) => {
  // Pages load faster without JavaScript, which changes nothing above the content.
  const page = await organizersPhone(browser, false)
  const guests = paths.organizeGuests((await monthlyMeeting(page.request)).id)
  // With the event's, these have every set of tabs. languages.spec.ts checks that the other pages share their tops.
  const sections = [paths.organizePeople(), paths.organizeLibrary(), paths.organizeMail()]

  // English comes last, and stays.
  for (const language of offeredLanguages.toReversed()) {
    await switchLanguage(page, language)
    // The other kinds of English differ only in the event's date.
    const hasOwnWords = language === defaultLanguage || languages[language].catalog

    for (const address of hasOwnWords ? [guests, ...sections] : [guests]) {
      await visit(page, address)
      await expect.poll(() => page.evaluate(() => document.fonts.status)).toBe('loaded')
      const top = await measureTop(page)

      expect.soft([...layoutFaultsOf(top), ...wordingFaultsOf(top)], `${address} in ${language}`).toEqual([])
      if (address === guests) expect.soft(top.event?.firstGuest, language).toEqual(expect.any(Number))
    }
  }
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
