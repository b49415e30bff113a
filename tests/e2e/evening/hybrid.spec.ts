import { type APIRequestContext, expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { type BoardByApi, enterCallByApi, rsvp } from '#tests/e2e/evening/by-api'
import { secondThursdayOf, startCommunity } from '#tests/e2e/evening/community'
import { expectInSight, expectToSee, keepScreen, tap, typeInto } from '#tests/e2e/evening/in-sight'
import { pressInMail } from '#tests/e2e/evening/mailbox'
import {
  button,
  enterCall,
  expectToRead,
  press,
  type Someone,
  untilSaved,
  type WithPhone,
} from '#tests/e2e/evening/people'
import { type Evening, test, tonight } from '#tests/e2e/evening/setup'
import { Tally } from '#tests/e2e/evening/tally'
import { chooseInMore, chooseInTimer, choosePhase } from '#tests/e2e/support/board-page'
import { expectDraft } from '#tests/e2e/support/notes-draft'
import { guestWords } from '#tests/support/browser/guest'
import type { Meeting } from '#tests/support/community/meeting'
import { post } from '#tests/support/sites/requests'
import { signInByMail } from '#tests/support/sites/site'

// A room with three chairs, a call, a door and a wall. Only people whose screens matter have a browser.

const topic = 'Failover drills at <3 a.m.'
const note = 'Drill on a Tuesday morning'
const takeaway = 'Listening was worth it'
const reworded = 'How often do we rehearse a failover?'
const action = 'I’ll write this up'
const decision = 'We rehearse every quarter.'

const tally = new Tally<{ name: string }>()
let evening: Evening
let event: Meeting
let topicId: string
/** The organizer, who stays at home. */
let olga: APIRequestContext
/** Moderates without a seat, and runs the door. */
let mia: WithPhone
/** Has a chair, slips past the door, and only listens. */
let lena: WithPhone
/** Waits for a chair, and joins the call. */
let wanda: WithPhone
/** Has a chair, and uses the board. */
let ana: Someone
let anasBoard: BoardByApi
/** Has a chair, and no phone. */
let sam: Someone
/** They leave the call before the vote. */
let callers: Someone[]
/** A borrowed computer, on which no one is signed in. */
let wall: Page

const callUrl = () => `${evening.site.url}/robots.txt`
const boardPath = () => `/events/${event.slug}/board`
const organizerApi = (path: string) => `/api/organize/events/${event.id}/${path}`

test('a hybrid evening counts everyone, and waits only for those who are still there', async ({ evening: started }) => {
  evening = started
  await test.step('Olga publishes the event, and asks Mia to moderate', publishEvent)
  await test.step('the room fills up, and two guests choose the call', saveSeats)
  await test.step('two callers come and leave, and Lena locks her phone', comeEarly)
  await test.step('Wanda joins online, and still waits for a chair', joinOnlineInstead)
  await test.step('people open the board, and only Mia sees who is on the call', openBoards)
  await test.step('no arrival at the door lowers the total', runDoor)
  await test.step('voting waits for the locked phone, but not for those who left', vote)
  await test.step('the room notices a caller’s hand', raiseHand)
  await test.step('the thumb vote counts the same people', voteWithThumbs)
  await test.step('45 minutes past the end, no one taps, and Mia turns on real thumbs', runOverWithRealThumbs)
  await test.step('Mia rewords the topic, and Wanda takes on an action', rewordAndTakeAction)
  await test.step('Lena is asked for her takeaway', closeBoard)
  await test.step('the notes say that eight came', publishNotes)
})

async function publishEvent() {
  await evening.clock.jumpTo(tonight('17:46'))
  const organizer = await evening.withoutScreen('Olga')
  await startCommunity(evening.site, organizer)
  olga = organizer.api

  event = await post(olga, '/api/organize/events', {
    ...{ title: 'Talk night', date: secondThursdayOf('02'), startTime: '18:00', endTime: '19:00', timeZone: 'UTC' },
    ...{ mode: 'hybrid', place: 'Room 1', joinUrl: callUrl(), separateSeats: 'yes', capacity: 3 },
  })
  await post(olga, organizerApi('status'), { action: 'publish' })

  mia = await evening.withPhone('Mia')
  await signInByMail(mia.api, mia.email, mia.name)
  await post(olga, organizerApi('roles'), { action: 'assign', role: 'moderator', email: mia.email })
}

async function saveSeats() {
  const { withPhone, withoutScreen } = evening
  ana = await withoutScreen('Ana')
  sam = await withoutScreen('Sam')
  lena = await withPhone('Lena')
  wanda = await withPhone('Wanda')
  callers = [await withoutScreen('Ben'), await withoutScreen('Noor')]

  for (const guest of [ana, sam, lena, wanda, await withoutScreen('Will')]) await rsvp(guest, event, 'in-person')
  for (const guest of callers) await rsvp(guest, event, 'online')
  for (const guest of [ana, sam, lena, ...callers]) tally.seats.add(guest)
}

async function comeEarly() {
  for (const caller of callers) await enterCallByApi(caller, /seat is saved/)
  for (const guest of [...callers, lena]) {
    await evening.boardByApi(guest, event.id).join()
    tally.came.add(guest)
  }

  await evening.clock.skipTo(tonight('17:50'))
  tally.withoutConnection.add(lena)
}

async function joinOnlineInstead() {
  const { phone } = wanda
  await pressInMail(phone, await wanda.mail(/waitlist/i), /online/i)
  await keepScreen(phone, 'hybrid 01 guest waits for a chair')
  await tap(phone, 'Join online instead')
  await expectInSight(button(phone, guestWords.join))
  await expectToSee(phone, 'Your online seat is saved.')
  await expectToRead(phone, /#1/)
  await keepScreen(phone, 'hybrid 02 guest has a seat online')
  tally.seats.add(wanda)

  await enterCall(phone, guestWords.join, callUrl())
  tally.arrive(wanda)
}

async function openBoards() {
  anasBoard = evening.boardByApi(ana, event.id)
  await anasBoard.join()
  await anasBoard.connect()
  topicId = await anasBoard.send({ type: 'propose', title: topic })
  await mia.phone.goto(boardPath())
  for (const person of [ana, mia]) tally.arrive(person)

  wall = await evening.aLaptop()
  await wall.goto(`${boardPath()}/screen`)
  await expectTotal()

  await press(mia.phone, /\d here/)
  const marked = mia.phone.getByRole('dialog').getByRole('listitem').filter({ hasText: 'On the call' })
  await expect(marked).toHaveText([/Ben/, /Noor/, /Wanda/])
  await keepScreen(mia.phone, 'hybrid 03 moderator sees the callers')

  const { phone } = wanda
  await Promise.all([phone.waitForResponse(`/api/boards/${event.id}`), press(phone, /\d here/)])
  await expect(phone.getByRole('dialog')).toContainText('Noor')
  await expect(phone.getByText('On the call')).toHaveCount(0)
  await phone.keyboard.press('Escape')
}

async function runDoor() {
  const { phone } = mia
  await phone.goto(`/organize/events/${event.id}/door`)
  await expectToSee(phone, '2 of 3 in the room')
  const rows = phone.getByRole('main').getByRole('listitem').locator('bdi')
  await expect(rows).toHaveText(['Ana', 'Lena', 'Sam', 'Will', 'Ben', 'Noor', 'Wanda'])
  await keepScreen(phone, 'hybrid 04 moderator at the door')

  await press(phone, 'Check in Sam')
  tally.withoutBoard.add(sam)
  await expectTotal()

  const walkIn = { name: 'Wim' }
  await post(phone.request, organizerApi('walk-ins'), { id: newId(), ...walkIn })
  tally.withoutBoard.add(walkIn)
  tally.seats.add(walkIn)
  await expectTotal()
}

async function vote() {
  await evening.clock.skipTo(tonight('18:20'))
  await mia.phone.goto(boardPath())
  await untilSaved(mia.phone, () => tap(mia.phone, 'Start voting'))
  tally.possibleVotes = 1

  await anasBoard.send({ type: 'vote', topicId })
  await tally.expectOnPage(mia, mia.phone, 'here', 'doneVoting', 'votesLeft')

  // Lena's phone is locked, but she is still at the table.
  await press(mia.phone, /4 here/)
  const away = mia.phone.getByRole('dialog').getByRole('listitem').filter({ hasText: 'Away' })
  await expect(away).toHaveText([/Ben/, /Noor/])
  await mia.phone.keyboard.press('Escape')
}

async function raiseHand() {
  await untilSaved(mia.phone, () => tap(mia.phone, 'Start the discussion'))
  await untilSaved(wanda.phone, () => tap(wanda.phone, 'Raise hand'))
  await anasBoard.send({ type: 'add-line', topicId, kind: 'note', text: note })
  await expectToRead(wanda.phone, note)

  await expectInSight(mia.phone.getByRole('region', { name: 'Speaking' }).getByRole('img', { name: 'On the call' }))
  await keepScreen(mia.phone, 'hybrid 05 moderator sees a caller’s hand')
  await expectToSee(wall, /1 hand/)
  await expect(wall.locator('body')).not.toContainText(/sign in|Wanda|Tuesday morning/i, { useInnerText: true })
  await keepScreen(wall, 'hybrid 06 wall shows a hand')
}

async function voteWithThumbs() {
  await evening.clock.stopAt(tonight('18:24'))
  await untilSaved(mia.phone, () => chooseInTimer(mia.phone, 'Start thumb vote'))
  for (const guest of [mia, wanda]) {
    await untilSaved(guest.phone, () => tap(guest.phone, 'Thumb up: more time'))
    tally.thumbs.set(guest, 'up')
  }

  await tally.expectOnPage(mia, mia.phone, 'thumbs')
  await expectToSee(wall, /1 hand/)
  await keepScreen(wall, 'hybrid 07 wall during the thumbs')
}

async function runOverWithRealThumbs() {
  await untilSaved(mia.phone, () => tap(mia.phone, 'Add 3 min'))
  await untilSaved(mia.phone, () => tap(mia.phone, 'Pause'))
  await evening.clock.stopAt(tonight('19:44'))
  await untilSaved(mia.phone, () => chooseInTimer(mia.phone, 'Start thumb vote'))
  await expectToSee(wall, 'Another sip?')

  // After a skip, the site sets its timer again only when the board changes.
  await evening.clock.stopAt(tonight('19:45'))
  await anasBoard.send({ type: 'add-line', topicId, kind: 'decision', text: decision })
  for (const screen of [wall, mia.phone, wanda.phone]) await expectToSee(screen, 'Show your thumb')
  await expectToSee(wall, 'Discussing')
  await keepScreen(wall, 'hybrid 07a wall asks for real thumbs')
  await keepScreen(mia.phone, 'hybrid 07b moderator is offered real thumbs')
  await untilSaved(mia.phone, () => tap(mia.phone, 'Use real thumbs from now on'))
  await untilSaved(mia.phone, () => tap(mia.phone, 'More time'))

  await lena.phone.goto(`/events/${event.slug}`)
  await expectToRead(lena.phone, 'Live now')
  await expect(lena.phone.getByText('This event is over')).toBeHidden()
}

async function rewordAndTakeAction() {
  await chooseInMore(mia.phone, topic, 'Edit title')
  await mia.phone.getByRole('textbox', { name: 'Title' }).fill(reworded)
  await untilSaved(mia.phone, () => mia.phone.keyboard.press('Enter'))
  await expectToSee(wall, reworded)

  const { phone } = wanda
  await phone.getByLabel(`Add a note to ${reworded}`).fill(action)
  await phone.getByLabel('Kind of note').selectOption('action')
  await press(phone, 'Me')
  await keepScreen(phone, 'hybrid 07c guest takes on an action')
  await untilSaved(phone, () => press(phone, 'Add'))
  await expect(mia.phone.locator('.line > p', { hasText: action })).toContainText('Wanda')
}

async function closeBoard() {
  await choosePhase(mia.phone, 'Closing round…')
  await untilSaved(mia.phone, () => press(mia.phone, 'Start closing round'))
  await evening.clock.skipTo(tonight('19:46'))
  tally.isOver = true

  await lena.phone.goto(boardPath())
  await typeInto(lena.phone.getByRole('textbox', { name: 'What’s your takeaway?' }), takeaway)
  await untilSaved(lena.phone, () => tap(lena.phone, 'Add'))
  await expectToRead(mia.phone, takeaway)
  await keepScreen(mia.phone, 'hybrid 08 moderator in the closing round')

  await expectToSee(wall, /Thank you for coming/)
  await expect(wall.locator('body')).not.toContainText(/sign in|Listening/i, { useInnerText: true })
  await keepScreen(wall, 'hybrid 09 wall without takeaways')
}

async function publishNotes() {
  await expectDraft(mia.phone, event.id).toContain(takeaway)
  const { notes } = await (await olga.get(organizerApi('notes'))).json()
  await post(olga, organizerApi('notes'), { action: 'publish', revision: notes.revision, markdown: notes.markdown })
  await post(olga, organizerApi('notes'), { action: 'send-now' })

  await lena.phone.goto(`/notes/${event.slug}`)
  await tally.expectOnPage(lena, lena.phone, 'came')
  const thanks = await lena.mail(/^Thanks for coming/)
  for (const words of [reworded, decision, action]) expect(thanks.text).toContain(words)
}

async function expectTotal() {
  const total = async () => (await (await olga.get(organizerApi('check-in'))).json()).total
  await expect.poll(total).toBe(tally.came.size + tally.withoutBoard.size)
}
