import { expect, type Page } from '@playwright/test'
import { type BoardByApi, enterCallByApi, eventCalled, tokenIn } from '#tests/e2e/evening/by-api'
import { secondThursdayOf, startCommunity } from '#tests/e2e/evening/community'
import { linkLabeled, pressInMail } from '#tests/e2e/evening/mailbox'
import {
  button,
  enterCall,
  expectToRead,
  press,
  propose,
  type Someone,
  untilSaved,
  type WithLaptop,
  type WithPhone,
} from '#tests/e2e/evening/people'
import { type Evening, test, tonight } from '#tests/e2e/evening/setup'
import { type Kind, Tally } from '#tests/e2e/evening/tally'
import { chooseInMore, chooseInTimer, choosePhase } from '#tests/e2e/support/board-page'
import { eventIdOf, expectDraft, openNotesEditor, publishFromReview } from '#tests/e2e/support/notes-draft'
import { addNameAs, confirmSeat, expectSeatSaved, guestWords } from '#tests/support/browser/guest'
import type { Clock } from '#tests/support/sites/clock'
import { post } from '#tests/support/sites/requests'
import { unfold } from '#tests/support/sites/site'

// An online evening of a new community. The test keeps its own count of people and votes, and compares it with the numbers
// on screen (tally.ts). It moves its site's clock, so it needs libfaketime.
// Guests know only the site's address. From there they follow emails and visible buttons, and never reload a page.

const daysBefore = (days: number) => new Date(+tonight('18:10') - days * 86_400_000)

const [retries, queues, pagers] = ['Retry budgets', 'Bounded queues', 'Quiet pagers']
const note = 'Add jitter to every retry.'
const takeaway = 'Listening was worth it.'
const askedToConfirm = /Confirm your subscription/
const invited = /invited.*#2/
const seatSaved = /seat is saved.*#2/
const lastReminder = /Starting soon.*#2/
const aboutTopics = /^(Vote on topics|Propose a topic|See the topics)/
const toCall = /^Join/
const [up, down] = ['Thumb up: more time', 'Thumb down: move on']

type Person = Someone & { phone?: Page; laptop?: Page }

const tally = new Tally<Person>()
let evening: Evening
let clock: Clock
let callUrl: string
/** The organizer. */
let olga: WithLaptop
/** Is new, and finds the event on the home page. */
let nina: WithPhone & WithLaptop
/** Is invited, leaves the board open on his phone, and pastes his link to Cole. */
let ivan: WithPhone & WithLaptop
/** Is a regular since January. */
let rita: WithPhone
let ritasBoard: BoardByApi
/** Presses only Join, and leaves early. Her laptop knows nothing of her seat. */
let lisa: WithLaptop
/** Comes late, without a seat. */
let theo: WithLaptop
/** Ivan's colleague, of whom the site knows nothing. */
let cole: WithLaptop
/** Gives only a name, and votes days ahead. At the event he opens the board, and presses nothing. */
let max: WithPhone

test.beforeEach(async ({ evening: started }) => {
  evening = started
  clock = evening.clock
  callUrl = `${evening.site.url}/robots.txt`

  const { withPhone, withLaptop, withoutScreen, aLaptop } = evening
  olga = await withLaptop('Olga')
  nina = { ...(await withPhone('Nina')), laptop: await aLaptop() }
  ivan = { ...(await withPhone('Ivan')), laptop: await aLaptop() }
  rita = await withPhone('Rita')
  lisa = { ...(await withoutScreen('Lisa')), laptop: await aLaptop() }
  theo = await withLaptop('Theo')
  cole = await withLaptop('Cole')
  max = await withPhone('Max')
})

test('an online evening of a new community has every number right, on phones and laptops', async () => {
  test.setTimeout(1_500_000)
  await test.step('Olga starts a community that meets every month', createSeries)
  await test.step('in January, Rita becomes a regular, and Ivan and Lisa subscribe', findCommunity)
  await test.step('the invitation goes out, and guests save seats on their phones', saveSeats)
  await test.step('they propose and vote on their phones', voteAhead)
  await test.step('the day before, everyone is reminded', readReminders)
  await test.step('before the start, they press Join on their laptops, and Max opens the board', arrive)
  await test.step('Ivan pastes his link to Cole', bringColleague)
  await test.step('each person has one ballot', finishVoting)
  await test.step('Theo comes late, and is led to the call', comeLate)
  await test.step('Olga starts too early, and the favorite goes back with its votes', startTooEarly)
  await test.step('everyone reads the notes of the first topic', discuss)
  await test.step('Lisa and Max leave, and the thumb vote doesn’t wait for them', voteWithThumbs)
  await test.step('Olga closes the board', closeBoard)
  await test.step('Olga publishes the notes', publishNotes)
  await test.step('each guest is thanked, and rates once', readThanks)
})

async function createSeries() {
  const { laptop } = olga
  await startCommunity(evening.site, olga)
  await laptop.goto('/organize')
  await press(laptop, 'Create your first event')

  await laptop.getByLabel('Title').fill('Coffee #1')
  await laptop.getByLabel('Date').fill(secondThursdayOf('01'))
  await laptop.getByLabel('Start', { exact: true }).fill('18:00')
  await laptop.getByLabel('End', { exact: true }).fill('19:00')
  await laptop.getByLabel('Format').selectOption('Online')
  await laptop.getByRole('textbox', { name: 'Link to join' }).fill(callUrl)

  await unfold(laptop, 'Repeat')
  await laptop.getByLabel('Repeats').selectOption('Every month')
  await press(laptop, 'Preview dates')
  await press(laptop, 'Create series')
  await expectToRead(laptop, 'Series created.')
}

async function findCommunity() {
  await rita.phone.goto('/')
  await press(rita.phone, /^Save (a|my) seat/)
  await askForSeatAndConfirm(rita, rita.phone)
  await press(rita.phone, 'Save me a seat every time')
  await expect(button(rita.phone, 'Save me a seat every time')).toBeHidden()
  tally.regulars.add(rita)
  tally.seats.add(rita)

  const { phone } = ivan
  await phone.goto('/')
  await phone.getByRole('contentinfo').getByRole('textbox').fill(ivan.email)
  await press(phone, 'Invite me')
  await expect(phone).toHaveURL(/subscribe/)
  await pressInMail(phone, await ivan.mail(askedToConfirm), /confirm/i)
  await press(phone, /^Confirm/)
  await expectToRead(phone, 'You’re on the list.')
  tally.subscribers.add(ivan)

  await post(lisa.api, '/api/subscriptions', { email: lisa.email })
  const token = tokenIn(await lisa.mail(askedToConfirm), '/subscribe/')
  await post(lisa.api, `/api/subscriptions/${token}`, { action: 'confirm' })
  tally.subscribers.add(lisa)
}

async function saveSeats() {
  await clock.jumpTo(daysBefore(16))
  tally.expectInMail(olga, await olga.mail(/about to invite.*#2/), 'subscribers')
  await clock.jumpTo(daysBefore(14))
  for (const guest of tally.subscribers) tally.expectInMail(guest, await guest.mail(invited))

  await post(lisa.api, `/api/invitations/${tokenIn(await lisa.mail(invited), '/invitation/')}`, { name: lisa.name })
  tally.seats.add(lisa)

  await pressInMail(ivan.phone, await ivan.mail(invited), /^Save my seat/)
  await ivan.phone.getByLabel('Your name').fill(ivan.name)
  await press(ivan.phone, guestWords.saveSeat)
  await expectSeatSaved(ivan.phone)
  tally.seats.add(ivan)
  await tally.expectOnPage(ivan, ivan.phone, 'going')

  // Nina looks at the board first, which must lead her to a seat.
  await nina.phone.goto('/')
  await tally.expectOnPage(nina, nina.phone, 'going')
  await press(nina.phone, aboutTopics)
  await expect(nina.phone).toHaveURL(/\/board$/)
  await expect(nina.phone.getByLabel('What should we talk about?')).toBeFocused()
  await expectToRead(nina.phone, `Thursday, February ${tonight('18:00').getUTCDate()}`)
  await press(nina.phone, 'Save a seat')
  await askForSeatAndConfirm(nina, nina.phone)
  tally.seats.add(nina)
  await tally.expectOnPage(nina, nina.phone)
}

async function voteAhead() {
  await press(nina.phone, aboutTopics)
  await propose(nina.phone, retries)
  await propose(nina.phone, queues)
  tally.here.add(nina)
  await vote(nina, nina.phone, retries)

  // Ivan isn't signed in, and his first vote is all that it takes.
  await pressInMail(ivan.phone, await ivan.mail(seatSaved), aboutTopics)
  await expect(button(ivan.phone, 'Join as Ivan')).toBeVisible()
  tally.here.add(ivan)
  await vote(ivan, ivan.phone, retries)
  await vote(ivan, ivan.phone, queues)

  expect(linkLabeled(await rita.mail(seatSaved), aboutTopics)).toContain('/seat/')
  ritasBoard = evening.boardByApi(rita, (await eventCalled('Coffee #2', rita)).id)
  await ritasBoard.send({ type: 'propose', title: pagers })
  for (const topic of [retries, pagers]) {
    await ritasBoard.vote(topic)
    tally.vote(rita, topic)
  }

  await max.phone.goto(nina.phone.url())
  await press(max.phone, `Vote for ${retries}`)
  await untilSaved(max.phone, () => addNameAs(max.phone, max.name, 'Vote'))
  tally.here.add(max)
  tally.vote(max, retries)
  await tally.expectOnPage(max, max.phone, 'votesLeft')

  for (const { device } of openBoards()) await tally.expectVotesOnPage(device)
  await leave(max, max.phone)
  await olga.laptop.goto('/')
  await tally.expectOnPage(olga, olga.laptop, 'going')
  await tally.expectVotesOnPage(olga.laptop)
}

async function readReminders() {
  await clock.jumpTo(daysBefore(1))
  tally.expectInMail(olga, await olga.mail(/Coming up.*#2/), 'going')
  for (const guest of tally.seats) tally.expectInMail(guest, await guest.mail(/Coming up.*#2/))
}

async function arrive() {
  await clock.jumpTo(tonight('17:05'))
  for (const guest of tally.seats) tally.expectInMail(guest, await guest.mail(lastReminder))

  // Olga and Lisa are too early, and leave their pages open.
  await olga.laptop.goto('/')
  await expect(olga.laptop.locator('.next-event')).toContainText('Coffee #2')
  await expect(olga.laptop.getByText('Live now')).toBeHidden()
  await pressInMail(lisa.laptop, await lisa.mail(lastReminder), toCall)
  await expectToRead(lisa.laptop, 'The meeting isn’t open yet.')
  await clock.skipTo(tonight('17:50'))

  await expectToRead(olga.laptop, 'Live now')
  for (const guest of [nina, ivan]) await pressInMail(guest.laptop, await guest.mail(lastReminder), toCall)
  for (const person of [olga, nina, ivan, lisa]) {
    await enterCall(person.laptop, guestWords.join, callUrl)
    tally.arrive(person)
  }
  await nina.phone.goto('about:blank')

  await enterCallByApi(rita, lastReminder)
  await ritasBoard.join()
  await ritasBoard.connect()
  tally.arrive(rita)

  await max.phone.goBack()
  tally.arrive(max)
  await expectOnOpenBoards('here', 'votesLeft')
}

async function bringColleague() {
  await cole.laptop.goto(linkLabeled(await ivan.mail(lastReminder), toCall))
  await expectToRead(cole.laptop, ivan.name)
  await enterCall(cole.laptop, 'I’m someone else', callUrl)
  await expect(cole.laptop.getByLabel('Your name')).toHaveValue('')
  await cole.laptop.getByLabel('Your name').fill(cole.name)
  await press(cole.laptop, guestWords.join)
  tally.arrive(cole)
  await expectOnOpenBoards('here', 'votesLeft')
}

async function finishVoting() {
  await clock.skipTo(tonight('18:01'))
  await untilSaved(olga.laptop, () => press(olga.laptop, 'Start voting'))

  for (const { laptop } of [nina, ivan])
    await expect(button(laptop, `Voted. Take back your vote for ${retries}`)).toBeVisible()
  await vote(ivan, ivan.laptop, pagers)
  await vote(nina, nina.laptop, queues)
  await vote(cole, cole.laptop, retries)
  await expectOnOpenBoards('votesLeft')
  await tally.expectOnPage(olga, olga.laptop, 'doneVoting')
}

async function comeLate() {
  await clock.skipTo(tonight('18:10'))
  await theo.laptop.goto('/')
  await tally.expectOnPage(theo, theo.laptop, 'going')
  await press(theo.laptop, 'Get the link to the call')
  await askForSeatAndConfirm(theo, theo.laptop)
  tally.seats.add(theo)
  expect(linkLabeled(await theo.mail(seatSaved), toCall)).toContain('/j/')

  await enterCall(theo.laptop, guestWords.join, callUrl)
  tally.arrive(theo)
  await expectOnOpenBoards('here')
}

async function startTooEarly() {
  await clock.stopAt(tonight('18:19'))
  await press(olga.laptop, 'Start the discussion')
  await expect(olga.laptop.getByLabel(`Add a note to ${retries}`)).toBeVisible()
  await untilSaved(olga.laptop, () => choosePhase(olga.laptop, 'Voting'))

  await expect(button(nina.laptop, `Voted. Take back your vote for ${retries}`)).toBeVisible()
  await expectOnOpenBoards('votesLeft')
}

async function discuss() {
  await clock.stopAt(tonight('18:20'))
  await press(olga.laptop, 'Start the discussion')
  for (const { device } of openBoards()) await tally.expectVotesOnPage(device)

  // Cole and Max have no seat, and didn't come by the room's link.
  const waiting = ivan.laptop.getByRole('region', { name: 'Waiting to read the notes' }).getByRole('listitem')
  await expect(waiting).toHaveText([/Max/, /Cole/])
  await untilSaved(ivan.laptop, () => press(ivan.laptop, 'Let all in'))
  await addNoteThatAllRead(ivan, note)
}

async function voteWithThumbs() {
  await leave(lisa, lisa.laptop)
  await leave(max, max.phone)

  // After a skip, pages reconnect, and the site sets its timer again only when the board changes. A note covers both.
  await clock.stopAt(tonight('18:24:59'))
  await addNoteThatAllRead(nina, 'Give each client a budget.')
  await clock.stopAt(tonight('18:25'))
  for (const { device } of openBoards()) await expectTurnout(device)

  await ritasBoard.showThumb('up')
  tally.thumbs.set(rita, up)

  // Ivan changes his mind on his other device.
  await showThumb(ivan, ivan.phone, down)
  await expect(button(ivan.laptop, down)).toHaveAttribute('aria-pressed', 'true')
  for (const person of [ivan, nina, olga]) await showThumb(person, person.laptop, up)
  for (const person of [theo, cole]) await showThumb(person, person.laptop, down)

  // Most of the vote's 20 seconds are left.
  await clock.stopAt(tonight('18:25:03'))
  const countOf = (thumb: string) => [...tally.thumbs.values()].filter((shown) => shown === thumb).length
  const counts = [`${countOf(up)} More time`, '0 Either', `${countOf(down)} Move on`]
  for (const { device } of openBoards()) {
    await expect(device.locator('.thumbs-tally > li')).toHaveText(counts)
    await expectTurnout(device)
  }
}

async function closeBoard() {
  await clock.skipTo(tonight('18:25:30'))
  await expectToRead(olga.laptop, 'of 3 minutes')
  await untilSaved(olga.laptop, () => chooseInTimer(olga.laptop, 'Finish topic'))

  // She starts one topic too many.
  await untilSaved(olga.laptop, () => chooseInMore(olga.laptop, queues, /^Start discussing/))
  await choosePhase(olga.laptop, 'Closing round…')
  await olga.laptop.getByRole('checkbox', { name: 'We didn’t get to' }).check()
  await untilSaved(olga.laptop, () => press(olga.laptop, 'Start closing round'))
  tally.isOver = true

  // Lisa and Max have only listened, and still have a place in the closing round.
  await lisa.laptop.goBack()
  tally.here.add(lisa)
  await max.phone.goBack()
  tally.here.add(max)
  for (const { device } of openBoards()) await expect(device.getByText(/^\d+ topics? · \d+ minutes?$/)).toBeVisible()
  await expectOnOpenBoards()
  await expect(max.phone.getByLabel('What’s your takeaway?')).toBeVisible()
  await lisa.laptop.getByLabel('What’s your takeaway?').fill(takeaway)
  await press(lisa.laptop, 'Add')
  for (const { device } of openBoards()) {
    await expectToRead(device, takeaway)
    await expect(device.getByText('hasn’t started yet')).toBeHidden()
  }

  // Nina rates on both of her devices.
  await evening.boardByApi(nina, await eventIdOf(nina.laptop)).send({ type: 'rate', value: 3 })
  await rate(nina, nina.laptop, 5)
  await rate(ivan, ivan.laptop, 2)
  await rate(cole, cole.laptop, 3)
  await rate(max, max.phone, 4)
}

async function publishNotes() {
  const { laptop } = olga
  tally.expectInMail(olga, await olga.mail(/^Draft of the notes/))
  await expectDraft(laptop, await eventIdOf(laptop)).toContain('Listening was worth it')
  await expectDraft(laptop, await eventIdOf(laptop)).toMatch(new RegExp(`## Not reached.*- ${queues}`, 's'))
  await press(laptop, 'Review the notes')
  await expectToRead(laptop, `we’ll email ${tally.seats.size} guests`)
  await openNotesEditor(laptop)
  await unfold(laptop, 'Attendance')
  await expect(laptop.getByLabel('People who came')).toHaveAccessibleDescription(
    new RegExp(`count: ${tally.came.size}\\.`),
  )
  await laptop.goBack()
  await publishFromReview(laptop)
  await expectToRead(laptop, 'Published. Everyone can read them now.')
  await expectToRead(laptop, `We’ll email the notes to ${tally.seats.size} people at`)
  await press(laptop, 'Send now')
  await expectToRead(laptop, 'The emails are on their way.')

  const visitor = await evening.aPhone()
  await visitor.goto('/')
  await tally.expectOnPage(cole, visitor, 'came', 'going')
  await press(visitor, /Coffee #2/)
  await expectToRead(visitor, note)
  await tally.expectOnPage(cole, visitor, 'came')
  await tally.expectVotesOnPage(visitor)
}

async function readThanks() {
  for (const guest of tally.seats) {
    const thanks = await guest.mail(/^Thanks for coming/)
    tally.expectInMail(guest, thanks)
    expect(thanks.text).toContain(takeaway)
    expect(thanks.text).not.toContain(note)
  }

  // Ivan has rated on his laptop already, and changes his mind.
  await rateByMail(ivan, ivan.phone, /^Add a comment/)
  await rateByMail(lisa, lisa.laptop, /^Rate/)
  await press(olga.laptop, 'Overview')
  await tally.expectOnPage(olga, olga.laptop, 'subscribers', 'seats', 'came', 'ratings', 'averageRating')

  await press(olga.laptop, 'Guests')
  await expect(olga.laptop.getByRole('row').filter({ hasText: 'Came online' })).toHaveCount(tally.seats.size)
  await tally.expectOnPage(olga, olga.laptop, 'seats')
}

async function askForSeatAndConfirm({ name, email, mail }: Person, device: Page) {
  const form = device.locator('#rsvp')
  await form.getByLabel('Your name').fill(name)
  await form.getByLabel('Email', { exact: true }).fill(email)
  await press(form, guestWords.saveSeat)
  await expectToRead(device, 'Check your email')

  await pressInMail(device, await mail(/Confirm your RSVP/), /confirm/i)
  await confirmSeat(device)
  await expectSeatSaved(device)
}

async function leave(person: Person, device: Page) {
  await device.goto('about:blank')
  tally.here.delete(person)
}

async function vote(person: Person, device: Page, topic: string) {
  await untilSaved(device, () => press(device, `Vote for ${topic}`))
  tally.vote(person, topic)
  await tally.expectOnPage(person, device, 'votesLeft')
}

async function addNoteThatAllRead({ laptop }: WithLaptop, text: string) {
  await laptop.getByLabel(`Add a note to ${retries}`).fill(text)
  await press(laptop, 'Add')
  for (const { device } of openBoards()) await expectToRead(device, text)
}

async function showThumb(person: Person, device: Page, thumb: string) {
  await untilSaved(device, () => press(device, thumb))
  tally.thumbs.set(person, thumb)
  await expectTurnout(olga.laptop)
}

/** Reads only this number, since the header still counts those who have just left. */
function expectTurnout(device: Page) {
  return expectToRead(device, new RegExp(`\\b${tally.thumbs.size} of ${tally.here.size} voted`))
}

async function rate(person: Person, device: Page, rating: number) {
  await untilSaved(device, () => device.getByRole('radio', { name: `${rating} of 5` }).check())
  tally.ratings.set(person, rating)
  await tally.expectOnPage(olga, olga.laptop, 'ratings')
}

async function rateByMail(person: Person, device: Page, link: RegExp) {
  await pressInMail(device, await person.mail(/^Thanks for coming/), link)
  await Promise.all([device.waitForResponse(/\/api\/feedback\//), press(device, '4 of 5')])
  tally.ratings.set(person, 4)
}

function openBoards() {
  return [...tally.here].flatMap((person) =>
    [person.phone, person.laptop].flatMap((device) => (device?.url().endsWith('/board') ? { person, device } : [])),
  )
}

async function expectOnOpenBoards(...kinds: Kind[]) {
  for (const { person, device } of openBoards()) await tally.expectOnPage(person, device, ...kinds)
}
