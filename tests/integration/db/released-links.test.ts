import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { POST as postCommand } from '#app/api/boards/[boardId]/commands/route'
import { POST as postParticipant } from '#app/api/boards/[boardId]/participants/route'
import { GET as getBoard } from '#app/api/boards/[boardId]/route'
import { POST as postFeedback } from '#app/api/feedback/[token]/route'
import { POST as postInvitation } from '#app/api/invitations/[token]/route'
import { POST as postJoin } from '#app/api/join/[token]/route'
import { POST as postRsvp } from '#app/api/rsvps/[token]/route'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { getRememberedSeat, openSeatLink } from '#domains/events/rsvp/remembered-seat'
import { visitor } from '#lib/auth/actor'
import { hasSeatCookie } from '#lib/auth/seat-cookie'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'
import { setClock } from '#tests/season/clock'
import { valued } from '#tests/support/community/factories'

// Links and cookies that 0.5.0 made came with no warning, so none of them gives a guest's seat on the board.
// tests/fixtures/releases/README.md says whose they are.

const { tokens, cookies } = JSON.parse(readFileSync('tests/fixtures/releases/0.5.0.links.json', 'utf8'))

let closedId: string
let upcomingId: string

beforeEach(async () => {
  const close = await openReleasedSite('0.5.0')

  closedId = (await db().event.findFirstOrThrow({ where: { title: 'Phone and laptop' } })).id
  upcomingId = (await db().event.findFirstOrThrow({ where: { title: 'Links in the mail' } })).id
  return close
})

const rsvpOf = (name: string) => db().rsvp.findFirstOrThrow({ where: { person: { email: `${name}@example.org` } } })

async function expectToJoinAsNewGuest(browser: Browser, joinToken?: string) {
  const id = newId()
  await browser.call(postParticipant, { boardId: upcomingId }, { id, name: 'Someone', joinToken })

  expect((await browser.call(getBoard, { boardId: upcomingId })).me).toMatchObject({ id, votes: [], topics: [] })
  expect(await db().participant.findFirst({ where: { id } })).toMatchObject({ personId: null })
  expect(hasSeatCookie(browser.cookie)).toBe(false)
}

it('cancels and restores an RSVP with its link', async () => {
  const browser = new Browser()
  await browser.call(postRsvp, { token: tokens.gailRsvp }, { action: 'cancel' })
  expect(await rsvpOf('gail')).toMatchObject({ status: 'cancelled' })

  await browser.call(postRsvp, { token: tokens.gailRsvp }, { action: 'undo' })
  expect(await rsvpOf('gail')).toMatchObject({ status: 'going' })
  await expectToJoinAsNewGuest(browser)
})

it('confirms an RSVP, which signs in the first browser and gives the next one nothing', async () => {
  const [first, next] = [new Browser(), new Browser()]
  for (const browser of [first, next]) await browser.call(postRsvp, { token: tokens.umaConfirm }, { action: 'confirm' })

  expect(await rsvpOf('uma')).toMatchObject({ status: 'going' })
  expect(first.cookie).toContain('-session=')
  await expectToJoinAsNewGuest(next)
})

it('opens the call and checks the guest in with a link to join', async () => {
  await setClock(Date.parse('2099-03-12T17:55Z'))
  const browser = new Browser()

  expect(await browser.call(postJoin, { token: tokens.gailJoin }, {})).toEqual({
    to: 'https://meet.example.org/coffee',
  })
  expect(await rsvpOf('gail')).toMatchObject({ cameAt: expect.any(Date) })
  await expectToJoinAsNewGuest(browser, tokens.gailJoin)
})

it('leads to the board without naming the seat', async () => {
  const slug = '2099-03-12-links-in-the-mail'
  expect(await openSeatLink(visitor, null, tokens.gailJoin)).toEqual({ slug, cookie: null })
  expect(valued(await getRsvpLinkPageData(visitor, tokens.gailRsvp))).toMatchObject({
    givesSeat: false,
    boardPath: `/events/${slug}/board`,
  })
})

it('opens no private notes with the link to join of someone who took part', async () => {
  const browser = new Browser()
  await browser.call(postJoin, { token: tokens.danaJoin }, {})
  await browser.send(postParticipant, { boardId: closedId }, { id: newId(), name: 'Dana', joinToken: tokens.danaJoin })

  expect(await browser.call(getBoard, { boardId: closedId })).toMatchObject({ me: null, lines: [], people: [] })
})

it('saves a seat with an invitation', async () => {
  const browser = new Browser()
  await browser.call(postInvitation, { token: tokens.sueInvitation }, { name: 'Sue' })

  expect(await rsvpOf('sue')).toMatchObject({ status: 'going' })
  await expectToJoinAsNewGuest(browser)
})

it('remembers a guest by the cookie of their invitation', async () => {
  expect(await getRememberedSeat(visitor, cookies.ivo, upcomingId)).toMatchObject({ name: 'Ivo', state: 'going' })
  await expectToJoinAsNewGuest(new Browser(cookies.ivo))
})

it('rates an event with the link of a thank-you', async () => {
  const browser = new Browser()
  await browser.call(postFeedback, { token: tokens.danaFeedback }, { action: 'rate', value: 4 })

  expect(await rsvpOf('dana')).toMatchObject({ rating: 4, comment: 'The host talked too much' })
  expect(await browser.call(getBoard, { boardId: closedId })).toMatchObject({ me: null, lines: [], people: [] })
})

it('keeps a guest’s cookie working, without what they wrote or rated in another browser', async () => {
  const laptop = new Browser(cookies.danaLaptop)
  const merge = { id: newId(), name: 'Dana', joinToken: tokens.danaJoin, merge: true }
  await laptop.send(postParticipant, { boardId: closedId }, merge)
  await laptop.call(postCommand, { boardId: closedId }, { id: newId(), type: 'remove-takeaway' })
  await laptop.call(postCommand, { boardId: closedId }, { id: newId(), type: 'set-takeaway', text: 'Add more jitter' })

  expect(await laptop.call(getBoard, { boardId: closedId })).toMatchObject({
    me: { name: 'Dana', guest: true, topics: [], rating: null },
    lines: [{ text: 'Our outage cost a customer' }],
    closing: [{ text: 'Add more jitter' }],
  })
})

it.each(['Pete', 'Eve'])('keeps private notes from %s, who did not take part by the rules of 0.5.0', async (name) => {
  const board = await new Browser(cookies[name.toLowerCase()]).call(getBoard, { boardId: closedId })

  expect(board).toMatchObject({ me: { name }, lines: [], people: [] })
  expect(board.closing).toBeUndefined()
})
