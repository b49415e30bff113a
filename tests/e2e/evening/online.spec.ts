import { expect, type Page } from '@playwright/test'
import { startMonthlyCommunity } from '#tests/e2e/evening/community'
import { linkLabeled, pressInMail } from '#tests/e2e/evening/mailbox'
import { button, enterCall, expectToRead, type Person, press, propose, untilSaved } from '#tests/e2e/evening/people'
import { test, tonight } from '#tests/e2e/evening/setup'
import { type Kind, Tally } from '#tests/e2e/evening/tally'
import { chooseInMore, chooseInTimer, choosePhase } from '#tests/e2e/support/board-page'
import { eventIdOf, expectDraft, openNotesEditor, publishFromReview } from '#tests/e2e/support/notes-draft'
import { addNameAs, confirmSeat, expectSeatSaved, guestWords } from '#tests/support/browser/guest'
import type { Clock } from '#tests/support/sites/clock'
import { unfold } from '#tests/support/sites/site'

// An online evening of a new community. The test keeps its own count of people and votes, and compares it with the numbers
// on screen (tally.ts). It moves its site's clock, so it needs libfaketime.
// Guests know only the site's address. From there they follow emails and visible buttons, and never reload a page.

const daysBefore = (days: number) => new Date(+tonight('18:10') - days * 86_400_000)

const [retries, queues, pagers] = ['Retry budgets', 'Bounded queues', 'Quiet pagers']
const note = 'Add jitter to every retry.'
const takeaway = 'Listening was worth it.'
const seatSaved = /seat is saved.*#2/
const lastReminder = /Starting soon.*#2/
const aboutTopics = /^(Vote on topics|Propose a topic|See the topics)/
const toCall = /^Join/

const tally = new Tally<Person>()
let clock: Clock
let callUrl: string
/** The organizer. */
let olga: Person
/** Is new, and finds the event on the home page. */
let nina: Person
/** Is invited, and pastes his link to Cole. */
let ivan: Person
/** Is a regular since January. */
let rita: Person
/** Presses only Join, and leaves early. */
let lisa: Person
/** Comes late, without a seat. */
let theo: Person
/** Ivan's colleague, of whom the site knows nothing. */
let cole: Person
/** Gives only a name, and votes days ahead. At the event he opens the board, and presses nothing. */
let max: Person

test.beforeEach(async ({ evening }) => {
  clock = evening.clock
  callUrl = `${evening.site.url}/robots.txt`

  const called = evening.aPerson
  olga = await called('Olga')
  nina = await called('Nina')
  ivan = await called('Ivan')
  rita = await called('Rita')
  lisa = await called('Lisa')
  theo = await called('Theo')
  cole = await called('Cole')
  max = await called('Max')
})

test('an online evening of a new community has every number right, on phones and laptops', async () => {
  test.setTimeout(1_500_000)
  await test.step('Olga starts a community that meets every month', startCommunity)
  await test.step('in January, Rita becomes a regular, and Ivan and Lisa subscribe', findCommunity)
  await test.step('the invitation goes out, and guests save seats on their phones', saveSeats)
  await test.step('they propose and vote on their phones', voteAhead)
  await test.step('the day before, everyone is reminded', readReminders)
  await test.step('before the start, they press Join on their laptops', arrive)
  await test.step('Ivan pastes his link to Cole', bringColleague)
  await test.step('Max opens the board, and listens', openBoardAndListen)
  await test.step('each person has one ballot', finishVoting)
  await test.step('Theo comes late, and is led to the call', comeLate)
  await test.step('Olga starts too early, and the favorite goes back with its votes', startTooEarly)
  await test.step('everyone reads the notes of the first topic', discuss)
  await test.step('Lisa and Max leave, and the thumb vote doesn’t wait for them', voteWithThumbs)
  await test.step('Olga closes the board', closeBoard)
  await test.step('Olga publishes the notes', publishNotes)
  await test.step('each guest is thanked, and rates once', readThanks)
})

async function startCommunity() {
  await startMonthlyCommunity(olga, olga.laptop, {
    title: 'Coffee #1',
    format: 'Online',
    where: { 'Link to join': callUrl },
  })
}

async function findCommunity() {
  await rita.phone.goto('/')
  await press(rita.phone, /^Save (a|my) seat/)
  await askForSeat(rita, rita.phone)
  await confirmOnPhone(rita)
  await press(rita.phone, 'Save me a seat every time')
  await expect(button(rita.phone, 'Save me a seat every time')).toBeHidden()
  tally.regulars.add(rita)
  tally.seats.add(rita)

  for (const guest of [ivan, lisa]) {
    const { phone, email, mail } = guest
    await phone.goto('/')
    await phone.getByRole('contentinfo').getByRole('textbox').fill(email)
    await press(phone, 'Invite me')
    await expect(phone).toHaveURL(/subscribe/)
    await pressInMail(phone, await mail(/Confirm your subscription/), /confirm/i)
    await press(phone, /^Confirm/)
    await expectToRead(phone, 'You’re on the list.')
    tally.subscribers.add(guest)
  }
}

async function saveSeats() {
  await clock.startDay(daysBefore(16))
  tally.expectInMail(olga, await olga.mail(/about to invite.*#2/), 'subscribers')
  await clock.startDay(daysBefore(14))

  for (const guest of tally.subscribers) tally.expectInMail(guest, await guest.mail(/invited.*#2/))
  for (const guest of tally.subscribers) {
    await pressInMail(guest.phone, await guest.mail(/invited.*#2/), /^Save my seat/)
    await guest.phone.getByLabel('Your name').fill(guest.name)
    await press(guest.phone, guestWords.saveSeat)
    await expectSeatSaved(guest.phone)
    tally.seats.add(guest)
    await tally.expectOnPage(guest, guest.phone, 'going')
  }

  // Nina looks at the board first, which must lead her to a seat.
  await nina.phone.goto('/')
  await tally.expectOnPage(nina, nina.phone, 'going')
  await press(nina.phone, aboutTopics)
  await expect(nina.phone).toHaveURL(/\/board$/)
  await expect(nina.phone.getByLabel('What should we talk about?')).toBeFocused()
  await expectToRead(nina.phone, `Thursday, February ${tonight('18:00').getUTCDate()}`)
  await press(nina.phone, 'Save a seat')
  await askForSeat(nina, nina.phone)
  await confirmOnPhone(nina)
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

  await pressInMail(rita.phone, await rita.mail(seatSaved), aboutTopics)
  await propose(rita.phone, pagers)
  tally.here.add(rita)
  await vote(rita, rita.phone, retries)
  await vote(rita, rita.phone, pagers)

  await max.phone.goto(rita.phone.url())
  await press(max.phone, `Vote for ${retries}`)
  await untilSaved(max.phone, () => addNameAs(max.phone, max.name, 'Vote'))
  tally.here.add(max)
  tally.vote(max, retries)
  await tally.expectOnPage(max, max.phone, 'votesLeft')

  for (const { phone } of tally.here) await tally.expectVotesOnPage(phone)
  await leave(max, max.phone)
  await olga.laptop.goto('/')
  await tally.expectOnPage(olga, olga.laptop, 'going')
  await tally.expectVotesOnPage(olga.laptop)
}

async function readReminders() {
  await clock.startDay(daysBefore(1))
  tally.expectInMail(olga, await olga.mail(/Coming up.*#2/), 'going')
  for (const guest of tally.seats) tally.expectInMail(guest, await guest.mail(/Coming up.*#2/))
}

async function arrive() {
  await clock.startDay(tonight('17:05'))
  for (const guest of tally.seats) tally.expectInMail(guest, await guest.mail(lastReminder))

  // Olga and Lisa are too early, and leave their pages open.
  await olga.laptop.goto('/')
  await expect(olga.laptop.locator('.next-event')).toContainText('Coffee #2')
  await expect(olga.laptop.getByText('Live now')).toBeHidden()
  await pressInMail(lisa.laptop, await lisa.mail(lastReminder), toCall)
  await expectToRead(lisa.laptop, 'The meeting isn’t open yet.')
  await clock.skipTo(tonight('17:50'))

  await expectToRead(olga.laptop, 'Live now')
  for (const guest of [nina, ivan, rita]) await pressInMail(guest.laptop, await guest.mail(lastReminder), toCall)
  for (const person of [olga, ...tally.seats]) {
    await enterCall(person.laptop, guestWords.join, callUrl)
    tally.arrive(person)
    await tally.expectOnPage(person, person.laptop, 'here', 'votesLeft')
  }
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

async function openBoardAndListen() {
  await max.phone.goBack()
  tally.arrive(max)
  await tally.expectOnPage(max, max.phone, 'here', 'votesLeft')
}

async function finishVoting() {
  await clock.skipTo(tonight('18:01'))
  await untilSaved(olga.laptop, () => press(olga.laptop, 'Start voting'))

  for (const { laptop } of [nina, ivan, rita])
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
  await askForSeat(theo, theo.laptop)
  await confirmOnPhone(theo)
  tally.seats.add(theo)

  await enterCall(theo.phone, guestWords.join, callUrl)
  await pressInMail(theo.laptop, await theo.mail(seatSaved), toCall)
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
  await expect(rita.laptop.getByRole('region', { name: 'Waiting to read the notes' }).getByRole('listitem')).toHaveText(
    [/Max/, /Cole/],
  )
  await untilSaved(rita.laptop, () => press(rita.laptop, 'Let all in'))
  await addNoteThatAllRead(rita, note)
}

async function voteWithThumbs() {
  await leave(lisa, lisa.laptop)
  await leave(max, max.phone)
  await clock.skipTo(tonight('18:21'))
  await expectOnOpenBoards('here')

  // After a skip, pages reconnect, and the site sets its timer again only when the board changes. A note covers both.
  await clock.stopAt(tonight('18:24:59'))
  await addNoteThatAllRead(nina, 'Give each client a budget.')
  await clock.stopAt(tonight('18:25'))
  await expectOnOpenBoards('thumbs')

  const [up, down] = ['Thumb up: more time', 'Thumb down: move on']
  // Ivan changes his mind on his other device.
  await showThumb(ivan, ivan.phone, down)
  await expect(button(ivan.laptop, down)).toHaveAttribute('aria-pressed', 'true')
  for (const person of [ivan, nina, rita, olga]) await showThumb(person, person.laptop, up)
  await showThumb(theo, theo.phone, down)
  await showThumb(cole, cole.laptop, down)

  // Most of the vote's 20 seconds are left.
  await clock.stopAt(tonight('18:25:03'))
  const countOf = (thumb: string) => [...tally.thumbs.values()].filter((shown) => shown === thumb).length
  const counts = [`${countOf(up)} More time`, '0 Either', `${countOf(down)} Move on`]
  for (const { device } of openBoards()) await expect(device.locator('.thumbs-tally > li')).toHaveText(counts)
  await expectOnOpenBoards('thumbs')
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

  await rate(nina, nina.phone, 3)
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

  await cole.phone.goto('/')
  await tally.expectOnPage(cole, cole.phone, 'came', 'going')
  await press(cole.phone, /Coffee #2/)
  await expectToRead(cole.phone, note)
  await tally.expectOnPage(cole, cole.phone, 'came')
  await tally.expectVotesOnPage(cole.phone)
}

async function readThanks() {
  for (const guest of tally.seats) {
    const thanks = await guest.mail(/^Thanks for coming/)
    tally.expectInMail(guest, thanks)
    expect(thanks.text).toContain(takeaway)
    expect(thanks.text).not.toContain(note)
  }

  // Ivan has rated on his laptop already, and changes his mind.
  for (const guest of [ivan, lisa]) {
    const link = tally.ratings.has(guest) ? /^Add a comment/ : /^Rate/
    await pressInMail(guest.phone, await guest.mail(/^Thanks for coming/), link)
    await Promise.all([guest.phone.waitForResponse(/\/api\/feedback\//), press(guest.phone, '4 of 5')])
    tally.ratings.set(guest, 4)
  }
  await press(olga.laptop, 'Overview')
  await tally.expectOnPage(olga, olga.laptop, 'subscribers', 'seats', 'came', 'ratings', 'averageRating')

  await press(olga.laptop, 'Guests')
  await expect(olga.laptop.getByRole('row').filter({ hasText: 'Came online' })).toHaveCount(tally.seats.size)
  await tally.expectOnPage(olga, olga.laptop, 'seats')
}

async function askForSeat({ name, email }: Person, device: Page) {
  const form = device.locator('#rsvp')
  await form.getByLabel('Your name').fill(name)
  await form.getByLabel('Email', { exact: true }).fill(email)
  await press(form, guestWords.saveSeat)
  await expectToRead(device, 'Check your email')
}

async function confirmOnPhone({ phone, mail }: Person) {
  await pressInMail(phone, await mail(/Confirm your RSVP/), /confirm/i)
  await confirmSeat(phone)
  await expectSeatSaved(phone)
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

async function addNoteThatAllRead({ laptop }: Person, text: string) {
  await laptop.getByLabel(`Add a note to ${retries}`).fill(text)
  await press(laptop, 'Add')
  for (const { device } of openBoards()) await expectToRead(device, text)
}

async function showThumb(person: Person, device: Page, thumb: string) {
  await untilSaved(device, () => press(device, thumb))
  tally.thumbs.set(person, thumb)
  await tally.expectOnPage(olga, olga.laptop, 'thumbs')
}

async function rate(person: Person, device: Page, rating: number) {
  await untilSaved(device, () => device.getByRole('radio', { name: `${rating} of 5` }).check())
  tally.ratings.set(person, rating)
  await tally.expectOnPage(olga, olga.laptop, 'ratings')
}

function openBoards() {
  const devices = [...tally.here].flatMap((person) =>
    [person.phone, person.laptop].map((device) => ({ person, device })),
  )
  return devices.filter(({ device }) => device.url().endsWith('/board'))
}

async function expectOnOpenBoards(...kinds: Kind[]) {
  for (const { person, device } of openBoards()) await tally.expectOnPage(person, device, ...kinds)
}
