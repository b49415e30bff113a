import { expect, type Page } from '@playwright/test'
import { type BoardByApi, eventCalled, rsvp } from '#tests/e2e/evening/by-api'
import { secondThursdayOf, startCommunity } from '#tests/e2e/evening/community'
import { expectInSight, expectToSee, expectWholeInHeader, keepScreen, tap, typeInto } from '#tests/e2e/evening/in-sight'
import { pressInMail } from '#tests/e2e/evening/mailbox'
import {
  button,
  expectToRead,
  press,
  propose,
  type Someone,
  untilSaved,
  type WithPhone,
} from '#tests/e2e/evening/people'
import { type Evening, test, tonight } from '#tests/e2e/evening/setup'
import { Tally } from '#tests/e2e/evening/tally'
import { answerField, bottomBar, chooseInMore, choosePhase } from '#tests/e2e/support/board-page'
import { expectDraft } from '#tests/e2e/support/notes-draft'
import { codeIn, guestWords } from '#tests/support/browser/guest'
import type { Meeting } from '#tests/support/community/meeting'
import type { Clock } from '#tests/support/sites/clock'
import { post } from '#tests/support/sites/requests'

// Nine people at a café table, with eight phones and no wall. `tap` and `expectToSee` never scroll; `press` may.

const series = 'Distributed Systems Chat'
const skew = 'Clock skew war stories'
const mesh = 'Do we need a service mesh at 20 services?'
const backpressure = 'Backpressure when Kafka consumers fall behind'
const failover = 'How do you test <failover> without scaring everyone?'
const takeaway = 'Announce the drill a week ahead.'
const question = 'What should we remember?'
const lateTakeaway = 'Trust no clock that you did not set.'
const regretted = 'Ours are all wrong.'
const lastReminder = /Starting soon.*#2/

const tally = new Tally<{ name: string; phone?: Page }>()
/** From Organize to the published notes, without her own votes and notes. */
const moderatorsTaps: string[] = []
let evening: Evening
let clock: Clock
let event: Meeting
/** What the QR code says. */
let scanned: URL
/** Organizes and moderates. */
let olga: WithPhone
/** Comes by her last reminder, and takes the notes. */
let ana: WithPhone
/** His phone is locked for most of the vote. */
let ben: Someone
/** Is offline until the vote is over. */
let chen: WithPhone
/** Has her seat in the browser of her mail app, and scans the code with her main one. */
let dana: WithPhone
let danasMailApp: Page
/** These two walk in. Eli's screen matters only in the closing round. */
let eli: WithPhone
let fay: WithPhone
/** Votes on paper, and never uses his phone. */
const gus = { name: 'Gus' }
/** Opens the board by her last reminder, puts her phone away, and listens. */
let hana: WithPhone
let bensBoard: BoardByApi
let elisBoard: BoardByApi

test.beforeEach(async ({ evening: started }) => {
  evening = started
  clock = evening.clock

  const { withPhone } = evening
  olga = await withPhone('Olga')
  ana = await withPhone('Ana')
  ben = await evening.withoutScreen('Ben')
  chen = await withPhone('Chen')
  dana = await withPhone('Dana')
  eli = await withPhone('Eli')
  fay = await withPhone('Fay')
  hana = await withPhone('Hana')
  danasMailApp = await evening.aPhone()
})

test('an evening in a café has every number right, and each step in sight on a phone', async () => {
  test.setTimeout(1_500_000)
  await test.step('Olga starts a community, and January leaves two topics', meetInJanuary)
  await test.step('five guests save seats', saveSeats)
  await test.step('Dana brings up a left-over topic and votes, in her mail app', voteAhead)
  await test.step('four guests come by their last reminder', comeByReminder)
  await test.step('Olga shows the code', showCode)
  await test.step('Dana scans the code, and finds her own seat', findOwnSeat)
  await test.step('two people walk in', walkIn)
  await test.step('voting waits for two locked phones and an offline one', voteWithoutThree)
  await test.step('Gus votes on paper', voteOnPaper)
  await test.step('the discussion starts, and Chen’s vote is too late', startDiscussion)
  await test.step('a phone that wrote a note shows each topic', takeNotes)
  await test.step('the thumb vote counts the same room', voteWithThumbs)
  await test.step('the topic that ended asks what to remember, until Ana answers', answerWithTakeaway)
  await test.step('when no topic fits, Olga starts the closing round', startClosingRound)
  await test.step('everyone has a takeaway and a rating, and Eli asks for the notes', closeTheHour)
  await test.step('Olga publishes the notes, and every page says that nine came', publishNotes)

  // Twenty, and the choice of who can read the notes, which has no default.
  expect(moderatorsTaps.length, moderatorsTaps.join(', ')).toBeLessThanOrEqual(21)
})

async function meetInJanuary() {
  const { phone } = olga
  await startCommunity(evening.site, olga)
  await post(olga.api, '/api/series', {
    ...{ title: `${series} #1`, mode: 'in-person', place: 'Corner Coffee, 201 Main St, Springfield' },
    ...{ repeat: 'second', weekday: 'TH', from: secondThursdayOf('01'), ahead: 3, publishes: true },
    ...{ startTime: '18:00', endTime: '19:00', timeZone: 'UTC' },
  })
  const january = evening.boardByApi(olga, (await eventCalled(`${series} #1`, olga)).id)
  event = await eventCalled(`${series} #2`, olga)

  await clock.jumpTo(new Date(`${secondThursdayOf('01')}T18:30Z`))
  await phone.goto('/')
  await press(phone, 'Join the board')
  for (const title of [skew, mesh]) await january.send({ type: 'propose', title })
  await expect(phone.getByRole('heading', { name: mesh })).toBeVisible()
  await choosePhase(phone, 'Closing round…')
  await untilSaved(phone, () => press(phone, 'Start closing round'))
  await expectToRead(phone, '2 topics are carried over')
  await phone.goto('about:blank')
}

async function saveSeats() {
  await clock.jumpTo(new Date(+tonight('12:00') - 3 * 86_400_000))
  for (const guest of [ana, ben, chen, hana]) await rsvp(guest, event, 'in-person')

  await danasMailApp.goto('/')
  await press(danasMailApp, /^Save (a|my) seat/)
  const form = danasMailApp.locator('#rsvp')
  await form.getByLabel('Your name').fill(dana.name)
  await form.getByLabel('Email', { exact: true }).fill(dana.email)
  await press(form, guestWords.saveSeat)

  await pressInMail(danasMailApp, await dana.mail(/Confirm your RSVP/), /confirm/i)
  await keepScreen(danasMailApp, '01 guest confirms')
  await tap(danasMailApp, /^Confirm/)
  await expectToSee(danasMailApp, guestWords.seatSaved)
  for (const guest of withSeats()) tally.seats.add(guest)
}

async function voteAhead() {
  await pressInMail(danasMailApp, await dana.mail(/seat is saved.*#2/), /^See the topics/)
  await expectToSee(danasMailApp, skew)
  await expect(danasMailApp.getByText('No topics yet')).toBeHidden()
  await keepScreen(danasMailApp, '02 guest sees left-over topics')

  await untilSaved(danasMailApp, () => tap(danasMailApp, `Bring up ${skew}`))
  await expect(button(danasMailApp, `Bring up ${mesh}`)).toBeVisible()
  await untilSaved(danasMailApp, () => press(danasMailApp, `Vote for ${skew}`))
  tally.vote(dana, skew)
  await danasMailApp.goto('about:blank')
}

async function comeByReminder() {
  await clock.jumpTo(tonight('17:05'))
  for (const guest of withSeats()) await guest.mail(lastReminder)
  await clock.skipTo(tonight('17:55'))

  for (const guest of [ana, chen, hana]) {
    await pressInMail(guest.phone, await guest.mail(lastReminder), /board/)
    await expect(guest.phone).toHaveURL(/\/board$/)
    await expect(guest.phone.getByLabel('Your name')).toBeHidden()
    await expectInSight(guest.phone.getByLabel('What should we talk about?'))
    tally.arrive(guest)
  }

  bensBoard = evening.boardByApi(ben, event.id)
  await bensBoard.join()
  await bensBoard.connect()
  tally.arrive(ben)

  await keepScreen(ana.phone, '03 guest arrives')
  await untilSaved(ana.phone, () => propose(ana.phone, backpressure))
  await bensBoard.send({ type: 'propose', title: failover })
  await untilSaved(chen.phone, () => press(chen.phone, `Bring up ${mesh}`))
}

async function showCode() {
  await olga.phone.goto('/organize')
  await keepScreen(olga.phone, '04 moderator in Organize')
  await moderatorTaps(/^(Open|Join) the board/)
  tally.arrive(olga)
  await moderatorTaps('Turn on alerts')
  await expect.poll(() => olga.phone.evaluate(() => localStorage.getItem('quorum board screen'))).toBe('on')
  await keepScreen(olga.phone, '05 moderator arrives')

  await moderatorTaps('Menu')
  await moderatorTaps('Share')
  const share = olga.phone.getByRole('dialog', { name: 'Share' })
  await expectInSight(share.getByRole('img', { name: /^QR code/ }))
  await expect(share.locator('.dialog-body > :first-child').getByRole('img', { name: /^QR code/ })).toBeVisible()
  await keepScreen(olga.phone, '06 moderator shares')
  scanned = new URL((await share.locator('.invite-address').getAttribute('href')) ?? '')
  await moderatorTaps('Close')
}

async function findOwnSeat() {
  const { phone } = dana
  await scanCode(phone)
  await press(phone, `Vote for ${failover}`)

  const sheet = phone.getByRole('dialog')
  await keepScreen(phone, '08 guest is asked for a name')
  await tap(sheet, 'I have a seat')
  await typeInto(sheet.getByLabel('Email'), dana.email)
  await keepScreen(phone, '09 guest gives an address')
  await tap(sheet, 'Email me a code')

  const code = codeIn(await dana.mail(/sign.?in/i))
  await keepScreen(phone, '10 guest gives the code')
  await typeInto(sheet.getByLabel('Code'), code)

  // One vote is from her mail app, and the other is the press that opened the sheet.
  tally.arrive(dana)
  tally.vote(dana, failover)
  for (const topic of [skew, failover])
    await expect(button(phone, `Voted. Take back your vote for ${topic}`)).toBeVisible()
  await tally.expectOnPage(dana, phone, 'here', 'votesLeft')
}

async function walkIn() {
  elisBoard = evening.boardByApi(eli, event.id)
  await elisBoard.join({ code: scanned.hash.slice(1) })
  await elisBoard.connect()
  tally.arrive(eli)

  await scanCode(fay.phone)
  await typeInto(fay.phone.getByLabel('Your name'), fay.name)
  await keepScreen(fay.phone, '10a walk-in gives a name')
  await tap(fay.phone, guestWords.join)
  tally.arrive(fay)
  await tally.expectOnPage(fay, fay.phone, 'here', 'votesLeft')
}

async function voteWithoutThree() {
  await clock.skipTo(tonight('18:06'))
  await untilSaved(olga.phone, () => moderatorTaps('Start voting'))
  await expectWholeInHeader(olga.phone, 'You started voting')
  await expectWholeInHeader(chen.phone, /Voting.*Event ends in 5\d min/)

  await lock(ben, () => bensBoard.disconnect())
  await lock(hana, () => hana.phone.goto('about:blank'))
  await chen.phone.context().setOffline(true)
  await press(chen.phone, `Vote for ${mesh}`)
  await expectWholeInHeader(chen.phone, 'Offline: 1 change waiting')
  await keepScreen(chen.phone, '11 guest is offline')
  tally.here.delete(chen)
  tally.withoutConnection.add(chen)

  await vote(dana, backpressure)
  await vote(ana, backpressure, failover, skew)
  await vote(olga, backpressure, failover, mesh)
  await voteByApi(eli, elisBoard, backpressure, failover, mesh)
  await vote(fay, backpressure, skew, mesh)
  await tally.expectOnPage(olga, olga.phone, 'here', 'doneVoting')
  await expectToSee(olga.phone, '5 of 8 done')
  await keepScreen(olga.phone, '12 moderator waits for three')
  await keepScreen(fay.phone, '13 walk-in has voted')

  await unlock(ben, () => bensBoard.connect())
  await voteByApi(ben, bensBoard, backpressure, failover, skew)
  await expectToSee(olga.phone, '6 of 8 done')
}

async function voteOnPaper() {
  await moderatorTaps('Menu')
  await keepScreen(olga.phone, '14 moderator opens the menu')
  await moderatorTaps('Enter paper votes…')
  for (const topic of [backpressure, failover, skew]) {
    await moderatorTaps(`Add a vote for ${topic}`)
    tally.vote(gus, topic)
  }
  await keepScreen(olga.phone, '15 moderator taps paper votes')
  await moderatorTaps('Save')
  tally.onPaper.add(gus)

  await expect(olga.phone.getByRole('dialog')).toBeHidden()
  await expectToSee(olga.phone, '6 of 8 done · 1 on paper')
  await expectWholeInHeader(olga.phone, /You entered paper votes/)
}

async function startDiscussion() {
  await clock.stopAt(tonight('18:35'))
  await moderatorTaps('Start the discussion')
  for (const phone of openBoards()) await expectOnStage(phone, backpressure)
  await keepScreen(olga.phone, '16 moderator has started')

  await chen.phone.context().setOffline(false)
  await expectToSee(chen.phone, 'Your vote came too late')
  await keepScreen(chen.phone, '17 guest was too late')
  tally.withoutConnection.delete(chen)
  tally.here.add(chen)
  await tap(chen.phone, 'OK')
  for (const phone of openBoards()) await tally.expectVotesOnPage(phone)
}

async function takeNotes() {
  await expect(bottomBar(ana.phone).locator('.button-primary')).toHaveCount(0)
  await keepScreen(ana.phone, '18 guest listens')
  await tap(ana.phone, 'Add a note')
  await ana.phone.keyboard.type('Pause the partitions, not the consumer.')
  await keepScreen(ana.phone, '19 guest types a note')
  await untilSaved(ana.phone, () => tap(ana.phone, 'Add'))
  await expectInSight(ana.phone.getByRole('banner').getByText(backpressure))

  await tap(fay.phone, 'Add a note')
  await fay.phone.keyboard.type('Lag is a time, ')
  await clock.stopAt(tonight('18:39'))
  await moderatorTaps('Next topic')
  for (const { phone } of [olga, ana]) await expectOnStage(phone, failover)
  await expectWholeInHeader(olga.phone, /You moved on to/)

  // Fay keeps her field, and reads the new topic in the header.
  await expectInSight(fay.phone.getByRole('banner').getByText(failover))
  await expectInSight(fay.phone.getByLabel(`Add a note to ${backpressure}`))
  await fay.phone.keyboard.type('not a count.')
  await keepScreen(fay.phone, '20 walk-in goes on typing')
  await untilSaved(fay.phone, () => tap(fay.phone, 'Add a note'))
}

async function voteWithThumbs() {
  await lock(ben, () => bensBoard.disconnect())

  // After a skip, the site sets its timer again only when the board changes.
  await clock.stopAt(tonight('18:43:59'))
  await untilSaved(dana.phone, () => tap(dana.phone, 'Raise hand'))
  await clock.stopAt(tonight('18:44'))

  for (const guest of [ana, chen, dana, fay]) {
    await untilSaved(guest.phone, () => tap(guest.phone, 'Thumb up: more time'))
    tally.thumbs.set(guest, 'up')
  }
  await elisBoard.showThumb('up')
  tally.thumbs.set(eli, 'up')
  await expectToSee(olga.phone, '5 of 8 voted')
  await keepScreen(olga.phone, '21 moderator sees the thumbs')
  await keepScreen(fay.phone, '22 walk-in shows a thumb')
  await expect(button(olga.phone, 'Closing round')).toBeHidden()
  // The announcement for screen readers may still contain the question.
  for (const phone of openBoards()) await expect(phone.getByText(question, { exact: true })).toBeHidden()
  await moderatorTaps('Add 3 min')
  await unlock(ben, () => bensBoard.connect())
}

async function answerWithTakeaway() {
  await clock.stopAt(tonight('18:46'))
  await untilSaved(olga.phone, () => moderatorTaps('Next topic'))
  for (const phone of openBoards()) {
    await expect(phone.locator('.takeaway-note')).toContainText(failover)
    await expectToSee(phone, question)
  }

  await keepScreen(ana.phone, '22a guest is asked')
  await tap(ana.phone, 'Answer')
  await ana.phone.keyboard.type(takeaway)
  await keepScreen(ana.phone, '22b guest answers')
  await untilSaved(ana.phone, () => tap(ana.phone, 'Add'))

  for (const phone of openBoards()) await expectToSee(phone, takeaway)
}

async function startClosingRound() {
  await clock.stopAt(tonight('18:57'))

  await expectInSight(button(olga.phone, 'Closing round'))
  await expect(bottomBar(olga.phone).locator('.button-primary')).toHaveText('Next topic')
  await keepScreen(olga.phone, '23 moderator has no time left')
  await moderatorTaps('Closing round')
  await keepScreen(olga.phone, '24 moderator is asked')
  await untilSaved(olga.phone, () => moderatorTaps('Start closing round'))
  tally.isOver = true
}

async function closeTheHour() {
  await unlock(hana, () => hana.phone.goBack())
  await scanCode(eli.phone)

  // Ana's and Ben's screens would show what Chen's does.
  await ana.phone.goto('about:blank')
  const anasBoard = evening.boardByApi(ana, event.id)
  await anasBoard.connect()
  for (const board of [anasBoard, bensBoard]) {
    await board.send({ type: 'set-takeaway', text: 'Measure first.' })
    await board.send({ type: 'rate', value: 4 })
  }
  for (const guest of [ana, ben]) tally.ratings.set(guest, 4)

  // Fay finds the field for her address before she has a takeaway.
  await tap(fay.phone, 'Email me the notes')
  await fay.phone.getByLabel('Your email address').fill(fay.email)
  await fay.phone.evaluate(() => scrollTo(0, 0))

  for (const guest of [chen, dana, hana, fay, eli]) {
    const { phone } = guest
    await expectWholeInHeader(phone, 'Closing round')
    await expectToSee(phone, 'Was the hour worth your time?')
    await keepScreen(phone, `25 ${guest === eli ? 'walk-in' : 'guest'} in the closing round`)
    await typeInto(phone.getByRole('textbox', { name: 'What’s your takeaway?' }), `Measure first, said ${guest.name}.`)
    await untilSaved(phone, () => tap(phone, 'Add'))

    const four = phone.getByRole('radio', { name: '4 of 5' })
    await expectInSight(four)
    await untilSaved(phone, () => four.tap())
    tally.ratings.set(guest, 4)
  }
  await keepScreen(olga.phone, '26 moderator in the closing round')
  await keepScreen(dana.phone, '27 guest has a takeaway')
  await expect(button(dana.phone, 'Email me the notes')).toBeHidden()
  await expect(dana.phone.getByRole('link', { name: /^Save a seat for March/ })).toBeVisible()
  await expect(fay.phone.getByLabel('Your email address')).toHaveValue(fay.email)

  await test.step('Chen answers for the last topic, while Hana’s note stays where it is', answerForLastTopic)

  await tap(eli.phone, 'Next')
  await tap(eli.phone, 'Skip')
  await keepScreen(eli.phone, '28 walk-in has a takeaway')
  await typeInto(eli.phone.getByLabel('Your email address'), eli.email)
  await tap(eli.phone, 'Email me the notes')
  await expectToSee(eli.phone, 'Check your email')
  await keepScreen(eli.phone, '29 walk-in has asked for the notes')
}

async function answerForLastTopic() {
  const { phone } = hana
  const place = await answerField(phone).boundingBox()
  await typeInto(answerField(chen.phone), lateTakeaway)
  await untilSaved(chen.phone, () => tap(chen.phone, 'Add'))
  await expect(answerField(chen.phone)).toHaveAccessibleName(`${question} ${backpressure}`)

  await expectToSee(phone, lateTakeaway)
  await expect(answerField(phone)).toHaveAccessibleName(`${question} ${skew}`)
  expect(await answerField(phone).boundingBox()).toEqual(place)
  await keepScreen(phone, '27a guest reads what someone wrote')

  await typeInto(phone.getByPlaceholder('Add your own'), regretted)
  await untilSaved(phone, () => tap(phone, 'Add'))
  await tap(phone, 'Skip')
  await expectDraft(olga.phone, event.id).toContain(regretted)
  await chooseInMore(phone, regretted, /^Remove/)
  await untilSaved(phone, () => tap(phone, 'Remove note'))
}

async function publishNotes() {
  const { phone } = olga
  await expect(phone.getByText(/^\d+ topics? · \d+ minutes?$/)).toBeVisible()
  await tally.expectOnPage(olga, phone)
  await olga.mail(/^Draft of the notes.*#2/)
  await expectDraft(phone, event.id).toContain(`said ${eli.name}`)
  await expectDraft(phone, event.id).not.toContain(regretted)
  await expectDraft(phone, event.id).toContain(`### Takeaways\n\n- ${takeaway}`)
  await expectDraft(phone, event.id).toContain(`### Takeaways\n\n- ${lateTakeaway}`)
  await moderatorTaps('Review the notes')
  await phone.getByLabel('Everyone on the web').check()
  moderatorsTaps.push('Everyone on the web')
  await keepScreen(phone, '30 moderator reviews the notes')
  await moderatorTaps('Publish the notes')
  await expectToRead(phone, 'Published. Everyone can read them now.')
  await keepScreen(phone, '30 emails wait')
  await press(phone, 'Send now')
  await expectToRead(phone, 'The emails are on their way.')

  await press(phone, 'Overview')
  await tally.expectOnPage(olga, phone, 'came')
  await keepScreen(phone, '31 moderator in Overview')

  const withSeat = tally.seats.size
  const inAll = tally.came.size + tally.onPaper.size
  const countsByTab = {
    Guests: [`Came ${withSeat}`, `Came: ${inAll} in all, with or without an RSVP`],
    'Check-in': [`${withSeat} of ${withSeat} here`, `${inAll} in all`],
  }
  for (const [name, counts] of Object.entries(countsByTab)) {
    await press(phone, name)
    for (const count of counts) await expectToSee(phone, count)
    await keepScreen(phone, `32 moderator in ${name}`)
  }

  for (const guest of withSeats()) {
    const thanks = await guest.mail(/^Thanks for coming/)
    tally.expectInMail(guest, thanks)
    expect(thanks.text).toContain('Thanks for your rating.')
  }
}

async function moderatorTaps(name: string | RegExp) {
  const sheet = olga.phone.getByRole('dialog')
  await tap((await sheet.isVisible()) ? sheet : olga.phone, name)
  moderatorsTaps.push(String(name))
}

async function vote(guest: WithPhone, ...topics: string[]) {
  for (const topic of topics) {
    await untilSaved(guest.phone, () => press(guest.phone, `Vote for ${topic}`))
    tally.vote(guest, topic)
  }
  await expectToSee(guest.phone, /^No votes left$/)
}

async function voteByApi(guest: Someone, board: BoardByApi, ...topics: string[]) {
  for (const topic of topics) {
    await board.vote(topic)
    tally.vote(guest, topic)
  }
  await board.send({ type: 'set-done', done: true })
}

/** A locked phone loses its connection, as a closed page does. */
async function lock(guest: Someone, disconnect: () => unknown) {
  await disconnect()
  tally.here.delete(guest)
  tally.withoutConnection.add(guest)
}

async function unlock(guest: Someone, connect: () => unknown) {
  await connect()
  tally.withoutConnection.delete(guest)
  tally.here.add(guest)
}

function scanCode(phone: Page) {
  return phone.goto(scanned.pathname + scanned.hash)
}

function withSeats() {
  return [ana, ben, chen, dana, hana]
}

function openBoards() {
  return [...tally.here].flatMap(({ phone }) => (phone?.url().includes('/board') ? phone : []))
}

async function expectOnStage(phone: Page, topic: string) {
  await expectInSight(phone.getByRole('heading', { name: topic, level: 2 }))
  await expectInSight(phone.getByRole('img', { name: /minutes.* left/ }))
}
