import { type Browser, type BrowserContext, expect, type Page } from '@playwright/test'
import { Client } from 'pg'
import { testLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { loadCatalog } from '#lib/translation/catalogs'
import { dontWaitForScripts, hydrated, test } from '#tests/e2e/support/browser'
import { layoutFaultsOf, measureTop, smallPhone, type Top } from '#tests/e2e/support/organize-top'
import { aBoard, aMeeting } from '#tests/pictures/scenes'
import { enter } from '#tests/pictures/shoot'
import { everybody, live, type State, visit } from '#tests/pictures/state'
import {
  axeFindings,
  brokenWordFindings,
  focusFindings,
  shownLinesOf,
  sidewaysFindings,
  spacingFindings,
  trackRepeatedParts,
} from '#tests/support/browser/looks'
import { haltTimedJobs } from '#tests/support/sites/halt-timed-jobs'
import { knowSite } from '#tests/support/sites/known'
import { OwnSite } from '#tests/support/sites/own-site'
import { addressesFor, type Known, type Looker } from '#tests/support/sites/pages'
import { mailsTo, unfold } from '#tests/support/sites/site'
import { Findings, textsOfHtml } from '#tests/support/translation/find-english'
import { makeContentGreek, toGreek } from '#tests/support/translation/greek-content'
import { inGerman } from '#tests/support/translation/in-german'
import { openPage } from './crawl.ts'
import { createStates, dialogStates, looksAsForMember } from './phone-states.ts'

const phone = { width: 360, height: 740 }
/** Equals 1280 x 1024 at 400 % zoom. */
const zoomed = { width: 320, height: 256 }

let site: OwnSite
let database: { url: string; stop: () => Promise<void> }
let db: Client

test.beforeAll(async () => {
  site = await OwnSite.startWithSample('languages')
  // The schedule would put a calendar invite into the mailbox at any moment, perhaps still in English.
  await haltTimedJobs(site)
  database = await site.database()
  db = new Client({ connectionString: database.url })
  await db.connect()
})

test.afterAll(async () => {
  await db.end()
  await database.stop()
  await site.remove()
})

const findings = new Findings()

async function openTab(browser: Browser, looker: Looker): Promise<Page> {
  const context = await enter(browser, site.url, looker)
  // Otherwise each link that gets the focus would fetch its page.
  await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
  // React reports a failed hydration as a page error.
  context.on('weberror', (error) => findings.add(looker, [`${error.error().message} at ${error.page()?.url()}`]))
  return context.newPage()
}

async function switchToTestLanguage(page: Page): Promise<void> {
  await visit(page, paths.organizeSettings())
  const select = page.locator('select[name=language]')
  await select.evaluate((element: HTMLSelectElement, code) => element.add(new Option(code, code)), testLanguage)
  await select.selectOption(testLanguage)
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.locator('html')).toHaveAttribute('lang', testLanguage)
}

/** Runs the checks of one place. If they throw, that is a finding, and the crawl goes on. */
async function checkPlace(place: string, check: () => Promise<string[]>): Promise<void> {
  const problems = await check().catch((error) => [`could not be checked: ${String(error).slice(0, 300)}`])
  findings.add(
    'a narrow window',
    problems.map((problem) => `${place} ${problem}`),
  )
}

async function findEnglish(place: string, html: string): Promise<void> {
  // A board gets its code when it is first opened.
  const { rows } = await db.query<{ joinCode: string }>('SELECT "joinCode" FROM "Board" WHERE "joinCode" IS NOT NULL')
  findings.addEnglish(
    place,
    textsOfHtml(html),
    rows.map(({ joinCode }) => joinCode),
  )
}

/** A page's HTML, and that of a board's dropdowns and ⋯ dialogs, which exist only while open. Of a list, it opens the first. */
function htmlWithMenus(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const openMenu = () => document.querySelector('dialog[open], .dropdown-items')
    const until = async (isDone: () => unknown) => {
      for (const end = Date.now() + 60_000; !isDone(); await new Promise((go) => setTimeout(go, 10)))
        if (Date.now() > end) throw new Error('A menu did not open or close.')
    }

    let html = document.documentElement.outerHTML
    if (openMenu()) return html

    for (const button of document.querySelectorAll<HTMLElement>(
      '.board :is(.dropdown > button, .more:not(li + li *))',
    )) {
      button.click()
      await until(openMenu)
      const menu = openMenu() as Element
      html += menu.outerHTML

      if (menu instanceof HTMLDialogElement) menu.close()
      else button.click()
      await until(() => !menu.isConnected)
    }
    return html
  })
}

function overflowingDialogFindings(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('dialog[open]')]
      .filter((dialog) => dialog.scrollWidth > dialog.clientWidth)
      .map(() => 'has a dialog that scrolls sideways'),
  )
}

/** The top of each page in Organize, by its address. */
const tops = new Map<string, Top>()

async function organizeTopFindings(page: Page, address: string): Promise<string[]> {
  await page.setViewportSize(smallPhone)
  await page.evaluate(async () => void (await document.fonts.ready))
  const top = await measureTop(page)
  await page.setViewportSize(zoomed)

  tops.set(address, top)
  return layoutFaultsOf(top).map((fault) => `has ${fault}`)
}

function expectSharedTops(): void {
  const ofEvent = [...tops].filter(([address]) => /^\/organize\/(events\/(?!new)|import\?)/.test(address))

  expect.soft(tops.size).toBeGreaterThan(35)
  expect.soft([...new Set(tops.values().map(({ notices }) => notices))], 'heights of the notices').toHaveLength(1)
  expect.soft([...new Set(ofEvent.map(([, { event }]) => event?.header))], 'headers').toEqual([expect.any(String)])
}

async function zoomedFindings(page: Page, address: string, except: string[]): Promise<string[]> {
  const problems = [
    ...(await sidewaysFindings(page)),
    ...(await brokenWordFindings(page)),
    ...(await axeFindings(page, ['target-size'], 'html', except)),
    ...(await focusFindings(page, except)),
  ]

  // With spaced text in the test language, this one page needs a phone's width.
  const needsPhone = address === paths.organize()
  if (needsPhone) await page.setViewportSize(phone)
  problems.push(...(await spacingFindings(page)))
  if (needsPhone) await page.setViewportSize(zoomed)
  return problems
}

/** Looks at every page as it first opens. */
async function checkPages(page: Page, looker: Looker, known: Known): Promise<void> {
  await dontWaitForScripts(page)
  await page.setViewportSize(zoomed)
  const repeatedPartsOf = trackRepeatedParts()
  const visits = addressesFor(looker, known)
  if (looker === 'organizer') visits.push({ address: paths.organizeImport(known.event.id), live: false })

  for (const { address, live: isLive } of visits) {
    const place = `${address} as ${looker}`
    await checkPlace(place, async () => {
      // A page repeats what was searched for.
      const inGreek = address.replace(/(?<==)distributed(?:\+|%20)systems|(?<=%3A)now$/i, toGreek)
      await openPage(page, { address: inGreek, live: isLive })

      const problems = address.startsWith(paths.organize()) ? await organizeTopFindings(page, address) : []
      problems.push(...(await zoomedFindings(page, address, await repeatedPartsOf(page))))
      await findEnglish(place, await htmlWithMenus(page))
      return problems
    })
  }
  await page.close()
}

/** The address of each state that has been reached, by its name. */
const addressOfState = new Map<string, string>()

async function checkStates(page: Page, looker: Looker, states: State[]): Promise<void> {
  await page.setViewportSize(phone)

  for (const { name, go } of states.filter((state) => state.by.includes(looker) && !looksAsForMember(state, looker))) {
    const place = `${name} as ${looker}`
    await checkPlace(place, async () => {
      await go(page)
      await hydrated(page)
      addressOfState.set(name, page.url())

      const problems = [
        ...(await sidewaysFindings(page)),
        ...(await overflowingDialogFindings(page)),
        ...(await brokenWordFindings(page)),
      ]
      const isModerating = looker === 'organizer' && page.url().endsWith('/board')
      if (isModerating && (await shownLinesOf(page.locator('.board-name'))) > 2)
        problems.push('has more than two lines in its header')
      await findEnglish(place, await htmlWithMenus(page))
      return problems
    })
  }
}

/** Reads the states whose layout a member's visit has shown, as they are served to this viewer. */
async function checkServedStates(context: BrowserContext, looker: Looker, states: State[]): Promise<void> {
  for (const { name } of states.filter((state) => looksAsForMember(state, looker))) {
    const answer = await context.request.get(addressOfState.get(name) ?? name)
    await expect(answer).toBeOK()
    // Only scripts write the @ of the organizers' address.
    await findEnglish(`${name} as ${looker}`, (await answer.text()).replaceAll(' (áťé) ', '@'))
  }
}

test('after a switch of language, no page has English words, an error, or a fault in a narrow window', async ({
  browser,
}) => {
  // About 200 pages, on cores that other tests share.
  test.slow()
  const tabs = {
    visitor: await openTab(browser, 'visitor'),
    member: await openTab(browser, 'member'),
    organizer: await openTab(browser, 'organizer'),
  }
  const known = await knowSite(tabs.visitor.request)
  const states = await createStates(browser, site.url, db)
  states.push({ name: 'the board before the event', by: ['organizer'], go: (page) => live(page, known.event.slug) })
  const meeting = await aMeeting(db, 'Dialogs')
  await aBoard(db, meeting.id, { phase: 'voting' })
  await makeContentGreek(database.url)
  // Only now, since the server keeps a board in memory after a command.
  states.push(...(await dialogStates(db, tabs.organizer, meeting)))

  // In English first, to catch texts that are cached in the language of their first use.
  for (const looker of everybody)
    for (const { address } of addressesFor(looker, known)) await tabs[looker].request.get(address)
  // Tags no longer match their keys, and a switch of language updates the resources that notes name.
  await db.query('ALTER TABLE "Resource" DISABLE TRIGGER tag_updates')
  await switchToTestLanguage(tabs.organizer)
  await checkStates(tabs.organizer, 'organizer', [{ name: 'the saved settings', by: ['organizer'], go: hydrated }])

  await Promise.all(
    everybody.map(async (looker) => {
      await checkPages(await tabs[looker].context().newPage(), looker, known)
      // The pages behind emails needed cookies, which a new visitor lacks.
      if (looker === 'visitor') await tabs.visitor.context().clearCookies()
      await checkStates(tabs[looker], looker, states)
    }),
  )
  for (const looker of everybody) await checkServedStates(tabs[looker].context(), looker, states)
  for (const tab of Object.values(tabs)) await tab.context().close()

  expectSharedTops()
  expect(findings.list()).toEqual([])
})

// This replaces the sample, so it comes last.
test('a German browser starts a German site, whose guests load one catalog and can do without it', async ({
  browser,
}) => {
  await site.rows(`UPDATE "Site" SET "language" = 'en-US'`)
  const german = { baseURL: site.url, locale: 'de-DE', timezoneId: 'Europe/Berlin' }
  const page = await browser.newPage(german)
  await expect.poll(async () => (await page.request.get(paths.home())).text()).toContain('<html lang="en-US"')
  await page.goto(paths.home())
  await page.getByRole('link', { name: 'Start your own community' }).first().click()
  await expect(page.locator('select[name=language] option:checked')).toHaveText(/^Deutsch/)
  await page.getByLabel(inGerman('Community name')).fill('Teerunde')
  await page.locator('[name=isContact]').uncheck()
  await page.getByLabel(inGerman('Language')).selectOption('en-US')
  await expect(page.getByLabel('Community name')).toHaveValue('Teerunde')
  await page.getByRole('radio', { name: /^Everyone/ }).check()
  await unfold(page, 'Tagline, logo and color')
  await page.getByLabel('What you’re about').fill('Tee und Fragen.')
  await page.getByLabel('Your name').fill('Tara Rao')
  await page.getByRole('main').getByLabel('Your email').fill('tara@example.org')
  await page.getByLabel('Logo').setInputFiles('public/icon-192.png')
  await page.getByLabel('Language').selectOption('de-DE')
  await expect(page.getByLabel(inGerman('Language'))).toBeFocused()
  await expect(page.locator('[name=isContact]')).not.toBeChecked()
  await expect(page.getByLabel('Logo')).toHaveValue(/icon-192\.png$/)
  await page.getByLabel(inGerman('Your name')).press('Enter')
  await expect(page).toHaveURL(paths.organize())
  await expect(page.locator('html')).toHaveAttribute('lang', 'de-DE')
  await page.context().close()

  const { slug } = await site.meeting('Erste Runde')
  const guest = await browser.newPage(german)
  const catalogs: string[] = []
  guest.on('request', (request) => {
    const { pathname } = new URL(request.url())
    if (pathname.startsWith('/translations/')) catalogs.push(pathname)
  })
  const [catalog] = await Promise.all([guest.waitForResponse('**/translations/*'), visit(guest, paths.event(slug))])
  await expect(guest.locator('html')).toHaveAttribute('lang', 'de-DE')
  expect(await catalog.json()).toEqual(JSON.parse(loadCatalog('de-DE')?.json.guest ?? ''))
  expect(catalog.headers()['cache-control']).toContain('immutable')
  expect(catalogs).toEqual([expect.stringMatching(/^\/translations\/de-DE\.guest\./)])

  // A route also turns off the browser's cache.
  await guest.route('**/translations/*', (route) => route.abort())
  await Promise.all([guest.waitForEvent('requestfailed', (request) => request.url() === catalog.url()), guest.reload()])
  await guest.locator('#rsvp [name=name]').fill('Gus')
  await guest.locator('#rsvp-email').fill('gus@example.org')
  await guest.keyboard.press('Enter')
  await expect.poll(() => mailsTo(guest.request, 'gus@example.org')).toHaveLength(1)
  await expect(guest.getByRole('heading', { level: 1 })).toContainText('Erste Runde')
  await guest.context().close()
})
