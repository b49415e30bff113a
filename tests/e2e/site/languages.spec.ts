import { type Browser, expect, type Page } from '@playwright/test'
import { Client } from 'pg'
import { newId } from '#lib/ids'
import { testLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { compileCatalog, loadCatalog } from '#lib/translation/catalogs'
import { hydrated, test } from '#tests/e2e/support/browser'
import { aBoard, aMeeting, organizeData } from '#tests/pictures/scenes'
import { enter } from '#tests/pictures/shoot'
import { everybody, live, type State, visit } from '#tests/pictures/state'
import { boardStates, eventStates, linkStates } from '#tests/pictures/states'
import { formStates } from '#tests/pictures/states-forms'
import { organizeStates } from '#tests/pictures/states-organize'
import { brokenWordFindings, shownLinesOf, sidewaysFindings } from '#tests/support/browser/looks'
import { haltTimedJobs } from '#tests/support/sites/halt-timed-jobs'
import { knowSite } from '#tests/support/sites/known'
import { OwnSite } from '#tests/support/sites/own-site'
import { addressesFor, type Known, type Looker } from '#tests/support/sites/pages'
import { mailsTo, unfold } from '#tests/support/sites/site'
import { Findings, textsOfHtml } from '#tests/support/translation/find-english'
import { makeContentGreek, toGreek } from '#tests/support/translation/greek-content'
import { inGerman } from '#tests/support/translation/in-german'

let site: OwnSite

test.beforeEach(async () => {
  site = await OwnSite.startWithSample('languages')
})
test.afterEach(() => site.remove())

/** These states of tests/pictures find elements by English words, wait long, or aren't rendered by the site. */
const skippedStates = [
  'board-dialog-people',
  'board-offline',
  'refused-settings',
  'refused-delete',
  'refused-code',
  'refused-site',
  'address-change',
  'account-menu',
  'toast',
  'organize-test-mail',
  'organize-question',
  '503',
]

/** The ways to a moderator's dialogs during the vote: the first words of each button to press. */
const waysToDialogs = [
  ['People on this board'],
  ['Propose'],
  ['Menu'],
  ...[
    'Share',
    'Set a timer',
    'Tables…',
    'Enter paper votes',
    'Reset votes',
    'Settings',
    'Moderator log',
    'Sounds and alerts',
    'Shortcuts',
    'Closing round',
  ].map((item) => ['Menu', item]),
  ['More for'],
  ...['Edit', 'Merge', 'Withdraw'].map((item) => ['More for', item]),
]

const inTestLanguage = (english: string) =>
  String(compileCatalog(`msgid ""\nmsgstr ""\n\nmsgid "${english}"\nmsgstr ""\n`, testLanguage).all[english])

function pageStates(looker: Looker, known: Known): State[] {
  return addressesFor(looker, known).map(({ address, live: isLive }) => ({
    name: address,
    by: [looker],
    go: async (page) => {
      // A page repeats what was searched for.
      await visit(page, address.replace(/(?<==)distributed(?:\+|%20)systems|(?<=%3A)now$/i, toGreek))
      if (isLive) await page.locator('.connection.on').waitFor({ state: 'attached' })
    },
  }))
}

/** Presses the last button that starts with these words, even if phones hide it, and waits for its dialog. */
async function openDialog(page: Page, words: string): Promise<void> {
  const name = new RegExp(`^\\s*${inTestLanguage(words)}`)
  await page.getByRole('button', { name, includeHidden: true }).last().dispatchEvent('click')
  await page.locator('dialog[open]').waitFor()
}

/** The texts of a board's dropdowns and ⋯ dialogs, which exist only while open. Of a list, it opens the first item. */
async function textsOfMenus(page: Page): Promise<string[]> {
  if (await page.locator('dialog[open]').count()) return []

  const texts: string[] = []
  const menu = page.locator('dialog[open], .dropdown-items')
  for (const button of await page.locator('.board :is(.dropdown > button, .more:not(li + li *))').all()) {
    await button.dispatchEvent('click')
    texts.push(...textsOfHtml(await menu.innerHTML()))
    await page.keyboard.press('Escape')
    await menu.waitFor({ state: 'detached' })
  }
  return texts
}

async function dialogStates(db: Client, organizer: Page, { id, slug }: { id: string; slug: string }): Promise<State[]> {
  // Share needs a join code, and the moderator log an entry.
  await db.query(`UPDATE "Board" SET "joinCode" = 'JKH7K3' WHERE "id" = $1`, [id])
  for (const command of [
    { type: 'propose', title: toGreek('My own topic') },
    { type: 'lock-board' },
    { type: 'unlock-board' },
  ])
    await expect(
      await organizer.request.post(paths.api.boardCommands(id), { data: { id: newId(), ...command } }),
    ).toBeOK()
  const ofModerator = waysToDialogs.map(
    (way): State => ({
      name: `dialog ${way.join(' > ')}`,
      by: ['organizer'],
      go: async (page) => {
        await live(page, slug)
        for (const words of way) await openDialog(page, words)
      },
    }),
  )
  const removeFirstTopic = async (page: Page) => {
    await live(page, slug)
    await page.locator('.topic .more').first().click()
    await openDialog(page, 'Remove')
  }
  const refuseJoin = async (page: Page) => {
    await live(page, slug)
    await page.locator('form.board-join button').first().click()
    await page.locator('[aria-invalid="true"]').first().waitFor()
  }
  const joinAndRename = async (page: Page) => {
    await live(page, slug)
    await page.getByLabel(inTestLanguage('Your name')).fill(toGreek('Gus'))
    await page.keyboard.press('Enter')
    for (const words of ['People on this board', 'Change name']) await openDialog(page, words)
  }
  return [
    ...ofModerator,
    { name: 'dialog Remove', by: ['organizer'], go: removeFirstTopic },
    { name: 'refused-join', by: ['visitor'], go: refuseJoin },
    { name: 'dialog Change name', by: ['visitor'], go: joinAndRename },
  ]
}

async function wallStates(db: Client): Promise<State[]> {
  const states: State[] = []
  for (const phase of ['collecting', 'voting', 'discussing', 'closed'] as const) {
    const { id, slug } = await aMeeting(db, 'Wall')
    await aBoard(db, id, { phase, ...(phase === 'discussing' && { minutesLeft: 30 }) })
    states.push({ name: `wall-${phase}`, by: ['visitor'], go: (page) => visit(page, paths.wallScreen(slug)) })
  }
  return states
}

async function createStates(browser: Browser, db: Client): Promise<State[]> {
  const states: State[] = [
    ...(await boardStates(db)),
    ...(await eventStates(db)),
    ...(await linkStates(browser, site.url, db)),
    ...formStates,
    ...(await organizeStates(db, await organizeData(db))).filter(({ name }) => name !== 'organize-people-none'),
    {
      name: 'no one found',
      by: ['organizer'],
      go: (page) => visit(page, paths.organizePeople({ q: toGreek('nobody') })),
    },
    { name: '404', by: ['visitor'], go: (page) => visit(page, `/${toGreek('nowhere')}`, 404) },
    ...(await wallStates(db)),
  ]
  return states.filter(({ name }) => !skippedStates.includes(name))
}

async function openPhone(browser: Browser, looker: Looker): Promise<Page> {
  const page = await (await enter(browser, site.url, looker)).newPage()
  await page.setViewportSize({ width: 360, height: 740 })
  return page
}

async function switchToTestLanguage(page: Page): Promise<void> {
  await visit(page, paths.organizeSettings())
  const select = page.locator('select[name=language]')
  await select.evaluate((element: HTMLSelectElement, code) => element.add(new Option(code, code)), testLanguage)
  await select.selectOption(testLanguage)
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.locator('html')).toHaveAttribute('lang', testLanguage)
}

async function checkStates(page: Page, looker: Looker, states: State[], findings: Findings, db: Client): Promise<void> {
  let place = ''
  // React reports a failed hydration as a page error.
  page.on('pageerror', ({ message }) => findings.add(place, [`${message} at ${page.url()}`]))
  for (const { name, go } of states.filter(({ by }) => by.includes(looker))) {
    place = `${name} as ${looker}`
    try {
      await go(page)
      await hydrated(page)
      const overflows = await sidewaysFindings(page)
      const dialogOverflows = await page
        .locator('dialog[open]')
        .evaluateAll((all) => all.some((one) => one.scrollWidth > one.clientWidth))
      if (dialogOverflows) overflows.push('has a dialog that scrolls sideways')
      findings.add(
        looker,
        overflows.map((problem) => `${name} ${problem}`),
      )
      findings.add(place, await brokenWordFindings(page))
      const header = page.locator('.board-name')
      if (looker === 'organizer' && (await header.count()) && (await shownLinesOf(header)) > 2)
        findings.add(place, ['has more than two lines in its header'])
      // A board gets its code when it is first opened.
      const { rows } = await db.query<{ joinCode: string | null }>('SELECT "joinCode" FROM "Board"')
      findings.addEnglish(
        place,
        [...textsOfHtml(await page.content()), ...(await textsOfMenus(page))],
        rows.flatMap(({ joinCode }) => joinCode ?? []),
      )
    } catch (error) {
      findings.add(looker, [`${name} could not be checked: ${String(error).slice(0, 300)}`])
    }
  }
  await page.context().close()
}

test('after a switch of language, no page has English words, overflows a phone or has an error', async ({
  browser,
}) => {
  // About 200 pages, on cores that other tests share.
  test.slow()
  // The schedule would put a calendar invite into the mailbox at any moment, perhaps still in English.
  await haltTimedJobs(site)
  const database = await site.database()
  const db = new Client({ connectionString: database.url })
  await db.connect()
  try {
    const [visitor, organizer] = [await openPhone(browser, 'visitor'), await openPhone(browser, 'organizer')]
    const known = await knowSite(visitor.request)
    const states = await createStates(browser, db)
    const meeting = await aMeeting(db, 'Dialogs')
    await aBoard(db, meeting.id, { phase: 'voting' })
    await makeContentGreek(database.url)
    // Tags no longer match their keys, and a switch of language updates the resources that notes name.
    await db.query('ALTER TABLE "Resource" DISABLE TRIGGER tag_updates')
    // Only now, since the server keeps a board in memory after a command.
    states.push(...(await dialogStates(db, organizer, meeting)))
    // In English first, to catch texts that are cached in the language of their first use.
    for (const looker of everybody)
      for (const { address } of addressesFor(looker, known))
        await (looker === 'visitor' ? visitor : organizer).request.get(address)
    await switchToTestLanguage(organizer)

    const findings = new Findings()
    const check = (page: Page, looker: Looker, some: State[]) => checkStates(page, looker, some, findings, db)
    const withoutReload: State = { name: 'the saved settings', by: ['organizer'], go: hydrated }
    await Promise.all([
      check(organizer, 'organizer', [withoutReload, ...pageStates('organizer', known), ...states]),
      check(await openPhone(browser, 'member'), 'member', [...pageStates('member', known), ...states]),
      check(visitor, 'visitor', pageStates('visitor', known)).then(async () =>
        check(await openPhone(browser, 'visitor'), 'visitor', states),
      ),
    ])
    expect(findings.list()).toEqual([])
  } finally {
    await db.end()
    await database.stop()
  }
})

test('a German browser starts a German site, whose guests load one catalog and can do without it', async ({
  browser,
}) => {
  const german = { baseURL: site.url, locale: 'de-DE', timezoneId: 'Europe/Berlin' }
  const page = await browser.newPage(german)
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
