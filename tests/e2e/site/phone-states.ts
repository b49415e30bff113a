import { type Browser, expect, type Page } from '@playwright/test'
import type { Client } from 'pg'
import { newId } from '#lib/ids'
import { testLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { compileCatalog } from '#lib/translation/catalogs'
import { aBoard, aMeeting, organizeData } from '#tests/pictures/scenes'
import { live, type State, visit } from '#tests/pictures/state'
import { boardStates, eventStates, linkStates } from '#tests/pictures/states'
import { formStates } from '#tests/pictures/states-forms'
import { organizeStates } from '#tests/pictures/states-organize'
import type { Meeting } from '#tests/support/community/meeting'
import type { Looker } from '#tests/support/sites/pages'
import { toGreek } from '#tests/support/translation/greek-content'

// The states that the crawl in the test language goes through, besides every page as it first opens.

/** The states of tests/pictures that it leaves out. */
const skippedStates = [
  // These find elements by English words, wait long, or aren't rendered by the site.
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
  'organize-people-none',
  '503',
  // These are pages as they first open.
  'settings',
  'organize-reports',
  'organize-offers',
  'organize-mail',
  'organize-people',
  'organize-audit',
]

/**
 * Whether this viewer's page is laid out like a member's. An organizer's event only adds links to Organize, and a visitor's
 * board a form to join, which other states show.
 */
export function looksAsForMember({ name, by }: State, looker: Looker): boolean {
  if (!by.includes('member') || !by.includes(looker)) return false
  if (looker === 'organizer') return name.startsWith('event-')

  return looker === 'visitor' && name.startsWith('board-') && !['board-on-the-table', 'board-closed'].includes(name)
}

/** Writes the rows that the states need. */
export async function createStates(browser: Browser, siteUrl: string, db: Client): Promise<State[]> {
  const states: State[] = [
    ...(await boardStates(db)),
    ...(await eventStates(db)),
    ...(await linkStates(browser, siteUrl, db)),
    ...formStates,
    ...(await organizeStates(db, await organizeData(db))),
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

async function wallStates(db: Client): Promise<State[]> {
  const states: State[] = []
  for (const phase of ['collecting', 'voting', 'discussing', 'closed'] as const) {
    const { id, slug } = await aMeeting(db, 'Wall')
    await aBoard(db, id, { phase, ...(phase === 'discussing' && { minutesLeft: 30 }) })
    states.push({ name: `wall-${phase}`, by: ['visitor'], go: (page) => visit(page, paths.wallScreen(slug)) })
  }
  return states
}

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

/** Presses the last button that starts with these words, even if phones hide it, and waits for its dialog. */
async function openDialog(page: Page, words: string): Promise<void> {
  const name = new RegExp(`^\\s*${inTestLanguage(words)}`)
  await page.getByRole('button', { name, includeHidden: true }).last().dispatchEvent('click')
  await page.locator('dialog[open]').waitFor()
}

/** Shows a board without a dialog. Loads it only if the tab is elsewhere. */
async function showBoard(page: Page, slug: string): Promise<void> {
  if (!page.url().endsWith(paths.board(slug))) return live(page, slug)

  await page.keyboard.press('Escape')
  await page.locator('dialog.dialog').waitFor({ state: 'detached' })
}

/** The dialogs of a board that is voting. */
export async function dialogStates(db: Client, organizer: Page, { id, slug }: Meeting): Promise<State[]> {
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
        await showBoard(page, slug)
        for (const words of way) await openDialog(page, words)
      },
    }),
  )
  const removeFirstTopic = async (page: Page) => {
    await showBoard(page, slug)
    await page.locator('.topic .more').first().click()
    await openDialog(page, 'Remove')
  }
  const refuseJoin = async (page: Page) => {
    await showBoard(page, slug)
    await page.locator('form.board-join button').first().click()
    await page.locator('[aria-invalid="true"]').first().waitFor()
  }
  const joinAndRename = async (page: Page) => {
    await showBoard(page, slug)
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
