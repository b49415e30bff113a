import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { button, expectToRead, press, propose, untilSaved } from '#tests/e2e/evening/people'
import { answerField, bottomBar, chooseInTimer, choosePhase } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { eventIdOf, expectDraft } from '#tests/e2e/support/notes-draft'
import { awaitConfirmMail, awaitSeatMail, expectSeatSaved, joinBoardAs } from '#tests/support/browser/guest'
import { OwnSite } from '#tests/support/sites/own-site'
import { signInByHand } from '#tests/support/sites/site'

// @essential because it is what every newcomer tries first.

// The tour of docs/first-event.md. It closes the board of the sample's next event, so it has a site of its own.
// Like a reader's site, that one starts with an empty data folder.

const tour = readFileSync('docs/first-event.md', 'utf8').replace(/\s+/g, ' ')

const email = 'vera@example.org'
const [clocks, queues] = ['Who owns the clock?', 'Queues between friends']
const note = 'Bound every queue'
const answer = 'A full queue should say no'

const newcomerCard = (page: Page) => page.getByRole('region', { name: 'Pull up a chair' })

let site: OwnSite
/** Takes the tour. */
let visitor: Page
let organizer: Page
/** Gives a name when the discussion starts, and presses nothing until the closing round. */
let listener: Page

test.beforeEach(async ({ browser }) => {
  site = await OwnSite.start('tour')

  const aWindow = async () => (await browser.newContext({ baseURL: site.url })).newPage()
  visitor = await aWindow()
  organizer = await aWindow()
  listener = await aWindow()
})

test.afterEach(async ({ browser }) => {
  await Promise.all(browser.contexts().map((context) => context.close()))
  await site?.remove()
})

test('the tour leads from a stranger on a topic’s page to published notes, also for a guest who only listens', async () => {
  await test.step('1. land on a topic, and save a seat', saveSeat)
  await test.step('2. confirm it in the mailbox', confirm)
  await test.step('3. propose and vote', vote)
  await test.step('4. moderate in another browser', moderate)
  await test.step('5. start the closing round', closeBoard)
  await test.step('6. publish the notes', publishNotes)
  await test.step('7. start over', startOver)
  await test.step('run four topics in seconds, with notes on two, and publish four', runFourTopics)
})

/** A label that the tour must name, so that the manual and this test change together. */
function fromTour(label: string): string {
  expect(tour).toContain(`**${label}**`)
  return label
}

/** As a search engine does. The sample's dates, and so its addresses, depend on today. */
async function findTopicInSitemap(): Promise<string> {
  const sitemap = await (await visitor.request.get('/sitemap.xml')).text()

  return /<loc>([^<]+\/sagas-or-two-phase-commit)</.exec(sitemap)?.[1] ?? 'not in the sitemap'
}

async function saveSeat() {
  await visitor.goto(await findTopicInSitemap())
  await expect(visitor.getByRole('heading', { level: 1 })).toHaveText('Sagas or two-phase commit?')
  await expect(newcomerCard(visitor)).toContainText('A monthly Lean Coffee')
  await press(newcomerCard(visitor), fromTour('Save a seat'))

  const form = visitor.locator('#rsvp')
  await expect(form.getByLabel('Your name')).toBeInViewport()
  await form.getByLabel('Your name').fill('Vera')
  await form.getByLabel('Email', { exact: true }).fill(email)
  await form.getByLabel('What should we talk about?').fill(clocks)
  await expect(form).toContainText('Anyone on the web can read it.')
  await press(form, fromTour('Save my seat'))
  await expectToRead(visitor, 'Check your email')
}

async function confirm() {
  await awaitConfirmMail(visitor.request, email)
  await visitor.goto('/local/mail')
  await visitor.getByRole('list', { name: 'Emails' }).getByRole('link', { name: email }).click()
  await visitor.frameLocator('iframe').getByRole('link', { name: 'Review and confirm' }).click()
  await press(visitor, fromTour('Confirm'))

  await expectSeatSaved(visitor)
  await awaitSeatMail(visitor.request, email)

  // With a seat, they aren't asked again.
  const otherTab = await visitor.context().newPage()
  await otherTab.goto(await findTopicInSitemap())
  await expectToRead(otherTab, 'Propose it again')
  await expect(newcomerCard(otherTab)).toHaveCount(0)
  await otherTab.close()
}

async function vote() {
  await visitor.getByRole('link', { name: fromTour('Vote on topics') }).click()
  await expect(visitor.getByRole('heading', { name: clocks })).toBeVisible()
  await untilSaved(visitor, () => propose(visitor, queues))

  for (const topic of [clocks, queues]) await untilSaved(visitor, () => press(visitor, `Vote for ${topic}`))
  await expectToRead(visitor, /^1 vote left$/)
  await untilSaved(visitor, () => press(visitor, `Voted. Take back your vote for ${clocks}`))
  await expectToRead(visitor, /^2 votes left$/)

  await listener.goto(visitor.url())
  await expect(bottomBar(listener).getByRole('link', { name: 'Save a seat' })).toBeVisible()
}

async function moderate() {
  await signInByHand(organizer, 'organizer')
  await organizer.goto(visitor.url())
  await untilSaved(organizer, () => press(organizer, fromTour('Start voting')))
  await press(organizer, fromTour('Start the discussion'))
  await joinBoardAs(listener, 'Gus')
  await expect(button(listener, 'Raise hand')).toBeVisible()

  await organizer.getByLabel(/^Add a note to/).fill(note)
  await press(organizer, 'Add')
  for (const guest of [visitor, listener]) await expectToRead(guest, note)

  await chooseInTimer(organizer, fromTour('Start thumb vote'))
  await untilSaved(visitor, () => press(visitor, 'Thumb up: more time'))
  await expectToRead(organizer, /1 of \d+ voted/)

  await press(organizer, fromTour('Next topic'))
  await expectToRead(visitor, fromTour('What should we remember?'))
  await answerField(visitor).fill(answer)
  await press(visitor, 'Add')
  await expectToRead(listener, answer)
}

async function closeBoard() {
  await choosePhase(organizer, fromTour('Closing round'))
  await press(organizer, 'Start closing round')
  const eventId = await eventIdOf(organizer)

  for (const [guest, takeaway] of new Map([
    [visitor, 'Voting was worth it'],
    [listener, 'Listening was worth it'],
  ])) {
    await guest.getByRole('textbox', { name: 'What’s your takeaway?' }).fill(takeaway)
    await press(guest, 'Add')
    await guest.getByRole('radio', { name: '4 of 5' }).check()
    await expectDraft(organizer, eventId).toContain(takeaway)
  }
  await expectToRead(organizer, '2 ratings so far')

  await press(organizer, 'Change')
  await press(organizer, `Drop ${queues}`)
  await expectDraft(organizer, eventId).not.toContain(queues)
  await press(organizer, `Carry over ${queues}`)
  await expectDraft(organizer, eventId).toContain(queues)
  await organizer.keyboard.press('Escape')
}

async function publishNotes() {
  await visitor.goto(organizer.url().replace(/\/board$/, ''))
  await press(visitor, 'Topics and notes on the board')
  await expect(visitor.locator('#all-topics[open]')).toBeInViewport()

  const notesPath = new URL(organizer.url()).pathname.replace(/^\/events(.*)\/board$/, '/notes$1')
  await press(organizer, fromTour('Edit notes'))
  await press(organizer, fromTour('Save and publish'))
  await expectToRead(organizer, 'Published. Everyone can read them now.')

  await visitor.goto('/')
  await button(visitor.getByRole('banner'), fromTour('Notes')).click()
  await expect(visitor).toHaveURL(/\/notes$/)
  await visitor.locator(`main a[href="${notesPath}"]`).first().click()
  await expect(visitor).toHaveURL(notesPath)
  for (const text of [note, answer, 'Listening was worth it']) await expectToRead(visitor, text)
}

async function startOver() {
  const dialog = organizer.getByRole('dialog')

  await organizer.goto('/organize')
  await expectToRead(organizer, 'The board has been used.')
  await press(organizer, `${fromTour('Start over')}…`)
  await press(dialog, 'Edit notes')
  await press(organizer, fromTour('Save and unpublish'))
  await expectToRead(organizer, 'Unpublished.')

  await press(organizer, fromTour('Open the board'))
  await press(organizer, 'Start over…')
  await expect(dialog).toContainText('Topics and votes stay. Notes go.')
  await expect(dialog).toContainText('We’ll delete 4 notes by 3 people. This can’t be undone.')
  await untilSaved(organizer, () => press(dialog, 'Start over'))
  await expect(button(listener, `Vote for ${queues}`)).toBeVisible()
  for (const text of ['From earlier events', 'Open actions']) await expectToRead(organizer, text)
}

async function runFourTopics() {
  await untilSaved(organizer, () => press(organizer, 'Start voting'))
  await press(organizer, 'Start the discussion')

  const running = organizer.locator('.stage-note', { hasText: 'Discussing now' }).getByRole('heading').last()
  const titles: string[] = []
  for (const text of ['First note', null, 'Second note', null]) {
    if (titles.length > 0) await untilSaved(organizer, () => press(organizer, 'Next topic'))
    await expect(running).not.toHaveText(titles.at(-1) ?? '')
    titles.push(String(await running.textContent()))
    if (!text) continue

    await organizer.getByLabel(/^Add a note to/).fill(text)
    await untilSaved(organizer, () => organizer.keyboard.press('Enter'))
  }

  await choosePhase(organizer, 'Closing round')
  await expect(organizer.getByRole('checkbox', { name: 'We didn’t get to' })).not.toBeChecked()
  await press(organizer, 'Start closing round')
  await expectDraft(organizer, await eventIdOf(organizer)).toContain('Second note')
  await press(organizer, 'Edit notes')
  await press(organizer, 'Save and publish')
  await expectToRead(organizer, 'Published. Everyone can read them now.')

  await visitor.reload()
  for (const name of titles) await expect(visitor.getByRole('heading', { name, level: 2 })).toBeVisible()
  await expect(visitor.getByRole('main')).not.toContainText(note)
}
