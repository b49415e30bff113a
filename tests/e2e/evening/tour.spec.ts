import { expect, type Page } from '@playwright/test'
import { button, expectToRead, press, untilSaved } from '#tests/e2e/evening/people'
import { Tour } from '#tests/e2e/evening/tour-steps'
import { answerField, bottomBar, choosePhase } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { eventIdOf, expectDraft, openNotesMenu, publishFromReview } from '#tests/e2e/support/notes-draft'
import { awaitConfirmCode, awaitSeatMail, expectSeatSaved, joinBoardAs } from '#tests/support/browser/guest'
import { OwnSite } from '#tests/support/sites/own-site'

// The tour of docs/first-event.md. It closes the board of the sample's next event, so it has a site of its own.
// Like a reader's site, that one starts with an empty data folder.

const email = 'vera@example.org'
const [clocks, queues] = ['Who owns the clock?', 'Queues between friends']
const note = 'Bound every queue'
const answer = 'A full queue should say no'

const newcomerCard = (page: Page) => page.getByRole('region', { name: 'Pull up a chair' })

let tour: Tour
let site: OwnSite
/** Takes the tour. */
let visitor: Page
let organizer: Page
/** Gives a name when the discussion starts, and presses nothing until the closing round. */
let listener: Page

test.beforeEach(async ({ browser }) => {
  tour = new Tour('docs/first-event.md')
  site = await OwnSite.start('tour')

  const aWindow = async (reducedMotion: 'reduce' | 'no-preference') =>
    (await browser.newContext({ baseURL: site.url, reducedMotion })).newPage()
  // Animations are slow without a graphics card, so only one window has them.
  visitor = await aWindow('no-preference')
  organizer = await aWindow('reduce')
  listener = await aWindow('reduce')
})

test.afterEach(async ({ browser }) => {
  await Promise.all(browser.contexts().map((context) => context.close()))
  await site?.remove()
})

test('the tour leads from a stranger on a topic’s page to published notes, also for a guest who only listens', async () => {
  await test.step('land on a topic, and save a seat', saveSeat)
  await test.step('confirm it with the code', confirm)
  await test.step('propose and vote', vote)
  await test.step('moderate in another browser', moderate)
  await test.step('discuss a topic', discuss)
  await test.step('start the closing round', closeBoard)
  await test.step('publish the notes', publishNotes)
  await test.step('start over', startOver)
  tour.expectFinished()

  await test.step('run four topics in seconds, with notes on two, and publish four', runFourTopics)
})

function chooseInDropdown(name: string): Promise<void> {
  return organizer.locator('.dropdown-items').getByRole('button', { name }).click()
}

/** As a search engine does. The sample's dates, and so its addresses, depend on today. */
async function findTopicInSitemap(): Promise<string> {
  const sitemap = await (await visitor.request.get('/sitemap.xml')).text()

  return /<loc>([^<]+\/sagas-or-two-phase-commit)</.exec(sitemap)?.[1] ?? 'not in the sitemap'
}

async function saveSeat() {
  await visitor.goto(await findTopicInSitemap())
  await expect(visitor.getByRole('heading', { level: 1 })).toHaveText('Sagas or two-phase commit?')
  await expect(newcomerCard(visitor)).toContainText('Save a seat')

  await visitor.goto('/')
  await tour.press(visitor.getByRole('banner'), 'Notes')
  await expect(visitor).toHaveURL(/\/notes$/)
  const topic = visitor.locator('.notes-list-topics a').first()
  const name = String(await topic.textContent())
  await tour.step('any topic', () => topic.click())
  await tour.step("topic's heading", () => visitor.getByRole('heading', { name }).getByRole('link', { name }).click())
  await expect(visitor).toHaveURL(/\/notes\/.+\/.+/)
  await tour.press(newcomerCard(visitor), 'Save a seat')

  const form = visitor.locator('#rsvp')
  await expect(form.getByLabel('Your name')).toBeInViewport()
  await tour.step('Fill in the form', async () => {
    await form.getByLabel('Your name').fill('Vera')
    await form.getByLabel('Email', { exact: true }).fill(email)
    await form.getByLabel('What should we talk about?').fill(clocks)
  })
  await expect(form).toContainText('Anyone on the web can read it.')
  await tour.press(form, 'Save my seat')
  await expectToRead(visitor, 'Check your email')
}

async function confirm() {
  const code = await awaitConfirmCode(visitor.request, email)
  const mailbox = await visitor.context().newPage()
  await tour.step('`/local/mail`', () => mailbox.goto('/local/mail'))
  await tour.step('Open the email', () =>
    mailbox.getByRole('list', { name: 'Emails' }).getByRole('link', { name: email }).click(),
  )
  await expect(mailbox.frameLocator('iframe').locator('body')).toContainText(code)

  await mailbox.frameLocator('iframe').getByRole('link', { name: 'Review and confirm' }).click()
  await expect(button(mailbox, 'Confirm')).toBeVisible()

  // The code leads where Confirm would.
  await tour.use('Code', (label) => visitor.getByLabel(label, { exact: true }).fill(code))
  await expect(visitor).toHaveURL(`${mailbox.url()}?done=confirm`)
  await mailbox.close()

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
  await tour.use('Vote on topics', (name) => visitor.getByRole('link', { name }).click())
  await expect(visitor.getByRole('heading', { name: clocks })).toBeVisible()
  await tour.step('Type another topic', () => visitor.getByLabel('What should we talk about?').fill(queues))
  await untilSaved(visitor, () => tour.press(visitor, 'Propose'))
  await expect(visitor.getByRole('heading', { name: queues })).toBeVisible()

  await tour.use('Vote', async (label) => {
    for (const topic of [clocks, queues]) await untilSaved(visitor, () => press(visitor, `${label} for ${topic}`))
  })
  await expectToRead(visitor, /^1 vote left$/)
  await tour.use('Voted', (label) =>
    untilSaved(visitor, () => press(visitor, `${label}. Take back your vote for ${clocks}`)),
  )
  await expectToRead(visitor, /^2 votes left$/)

  await listener.goto(visitor.url())
  await expect(bottomBar(listener).getByRole('link', { name: 'Save a seat' })).toBeVisible()
}

async function moderate() {
  await tour.step("organizer's link", () => organizer.goto('/local/sign-in/organizer'))
  await tour.press(organizer.getByRole('main'), 'Sign in')
  await expect(organizer).toHaveURL('/organize')
  const title = organizer.getByRole('heading').locator(`a[href="/organize/events/${await eventIdOf(visitor)}"]`)
  await tour.step("next event's title", () => title.click())
  await expect(organizer).toHaveURL(/\/organize\/events\//)
  await tour.press(organizer, 'Board')
  await expect(organizer).toHaveURL(visitor.url())
  await untilSaved(organizer, () => tour.press(organizer, 'Start voting'))
}

async function discuss() {
  await tour.press(organizer, 'Start the discussion')
  await joinBoardAs(listener, 'Gus')
  await expect(button(listener, 'Raise hand')).toBeVisible()

  await tour.use('Add a note', (label) => organizer.getByLabel(new RegExp(`^${label} to`)).fill(note))
  await tour.press(organizer, 'Add')
  for (const guest of [visitor, listener]) await expectToRead(guest, note)

  await tour.press(organizer, 'Timer')
  await tour.use('Start thumb vote', chooseInDropdown)
  await tour.step('thumb up', () => untilSaved(visitor, () => press(visitor, 'Thumb up: more time')))
  await expectToRead(organizer, /1 of \d+ voted/)

  await tour.press(organizer, 'Next topic')
  await tour.use('What should we remember?', async (question) => {
    await expectToRead(visitor, question)
    await answerField(visitor).fill(answer)
  })
  await tour.press(visitor, 'Add')
  await expectToRead(listener, answer)
}

async function closeBoard() {
  await tour.use('Discussing', (phase) =>
    organizer.getByRole('button', { name: `Phase of the board: ${phase}` }).click(),
  )
  await tour.use('Closing round', chooseInDropdown)
  await tour.press(organizer, 'Start closing round')
  const eventId = await eventIdOf(organizer)

  await tour.use('What’s your takeaway?', (name) => visitor.getByRole('textbox', { name }).fill('Voting was worth it'))
  await tour.press(visitor, 'Add')
  await tour.step('Rate the hour', () => visitor.getByRole('radio', { name: '4 of 5' }).check())
  await expectDraft(organizer, eventId).toContain('Voting was worth it')

  await listener.getByRole('textbox', { name: 'What’s your takeaway?' }).fill('Listening was worth it')
  await press(listener, 'Add')
  await listener.getByRole('radio', { name: '4 of 5' }).check()
  await expectDraft(organizer, eventId).toContain('Listening was worth it')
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
  await press(visitor, 'See the topics')
  await expect(visitor.locator('#all-topics[open]')).toBeInViewport()

  const notesPath = new URL(organizer.url()).pathname.replace(/^\/events(.*)\/board$/, '/notes$1')
  await tour.press(organizer, 'Review the notes')
  await tour.use('Everyone on the web', (label) => organizer.getByLabel(label).check())
  await tour.press(organizer, 'Publish the notes')
  await expectToRead(organizer, 'Published. Everyone can read them now.')

  await tour.step('home page', () => visitor.goto('/'))
  await tour.press(visitor.getByRole('banner'), 'Notes')
  await expect(visitor).toHaveURL(/\/notes$/)
  await tour.step('your event', () => visitor.locator(`main a[href="${notesPath}"]`).first().click())
  await expect(visitor).toHaveURL(notesPath)
  for (const text of [note, answer, 'Listening was worth it']) await expectToRead(visitor, text)
}

async function startOver() {
  const dialog = organizer.getByRole('dialog')

  // Organize leads to the same page.
  const otherTab = await organizer.context().newPage()
  await otherTab.goto('/organize')
  await expectToRead(otherTab, 'The board has been used.')
  await press(otherTab, 'Start over…')
  await press(otherTab.getByRole('dialog'), 'Open the notes')
  await expectToRead(otherTab, 'Published for everyone')
  await otherTab.close()

  await tour.use('⋯', () => openNotesMenu(organizer))
  await tour.press(organizer, 'Unpublish')
  await tour.press(organizer.getByRole('alertdialog'), 'Unpublish')
  await expectToRead(organizer, 'Unpublished.')

  await tour.press(organizer, 'Board')
  await tour.press(organizer, 'Start over…')
  await expect(dialog).toContainText('Topics and votes stay. Notes go.')
  await expect(dialog).toContainText('We’ll delete 4 notes by 3 people. This can’t be undone.')
  await untilSaved(organizer, () => tour.press(dialog, 'Start over'))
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
  await press(organizer, 'Review the notes')
  await publishFromReview(organizer)
  await expectToRead(organizer, 'Published. Everyone can read them now.')

  await visitor.reload()
  for (const name of titles) await expect(visitor.getByRole('heading', { name, level: 2 })).toBeVisible()
  await expect(visitor.getByRole('main')).not.toContainText(note)
}
