import { expect, it } from 'vitest'
import { checkIn } from '#domains/events/check-in/commands'
import { seatGuest } from '#domains/events/guests/commands'
import { getGuests } from '#domains/events/guests/queries'
import { getEvent, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { getJoinOption, type KnownGuest } from '#domains/events/rsvp/join-option'
import { resendRsvpLink } from '#domains/events/rsvp/resend-link'
import { rsvpActionBody } from '#domains/events/schema'
import type { SeatChoices } from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { callLinkHintForViewer } from '#domains/events/venue/api'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, codeOf, day, fromNow, hour, linkOf, valued } from '#tests/support/community/factories'

const startingIn = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })
const running = () => startingIn(-hour / 6)

async function aGuest(event: Event, name: string, choices: SeatChoices = {}) {
  const member = await aMember(name)
  valued(await rsvpAsMember(member, event.id, choices))
  const { id } = await db().rsvp.findFirstOrThrow({ where: { personId: member.id } })

  return { ...member, link: linkOf(event, id, member.email) }
}
type Guest = Awaited<ReturnType<typeof aGuest>>

/** Ana has the room's only seat. Bo and Cy wait for it, in that order. */
async function aFullRoom(change: Parameters<typeof anEvent>[0] = {}) {
  const event = await anEvent({ mode: 'hybrid', place: 'Back room', separateSeats: true, capacity: 1, ...change })

  return { event, ana: await aGuest(event, 'Ana'), bo: await aGuest(event, 'Bo'), cy: await aGuest(event, 'Cy') }
}

const act = ({ link }: Guest, body: object) => actByRsvpLink(visitor, link, rsvpActionBody.parse(body), 'a test')
const toOnline = { action: 'switch', mode: 'online' }
const keepingPlace = { ...toOnline, keepPlace: 'yes' }
const pageOf = async ({ link }: Guest) => valued(await getRsvpLinkPageData(visitor, link))
const rsvpOf = async (guest: Guest) => (await pageOf(guest)).event.mine

async function optionOf({ slug }: Event, actor: Actor, guest?: KnownGuest) {
  const event = await getEvent(actor, slug)
  return event && getJoinOption(actor, event, guest)
}

async function newestMail({ email }: Guest) {
  await deliver()
  return (await mailbox(email))[0]?.text
}

it('keeps a waiting guest’s place, also after a double press, until a seat in the room replaces the online one', async () => {
  const { ana, bo, cy } = await aFullRoom()

  for (const done of await Promise.all([act(bo, keepingPlace), act(bo, keepingPlace)])) valued(done)
  expect(await rsvpOf(bo)).toMatchObject({ state: 'going', mode: 'online', wanted: 'in-person', place: 1 })
  expect(await rsvpOf(cy)).toMatchObject({ place: 2 })
  expect(await outbox('rsvp-seated')).toHaveLength(1)
  expect(await newestMail(bo)).toMatch(/still on the in-person waitlist.*\/j\//s)

  valued(await cancelRsvpByLink(ana.link))
  expect(await rsvpOf(bo)).toMatchObject({ state: 'going', mode: 'in-person', wanted: null })
})

it('leaves the waitlist without `keepPlace`', async () => {
  const { bo } = await aFullRoom()

  valued(await act(bo, toOnline))
  expect(await rsvpOf(bo)).toMatchObject({ state: 'going', mode: 'online', wanted: null, place: null })
})

it('keeps an offered seat held', async () => {
  const { ana, bo, cy } = await aFullRoom(startingIn(10 * hour))
  valued(await cancelRsvpByLink(ana.link))
  const offeredUntil = (await rsvpOf(bo))?.offeredUntil

  valued(await act(bo, keepingPlace))
  expect(await rsvpOf(bo)).toMatchObject({ state: 'going', mode: 'online', offeredUntil })
  expect(await rsvpOf(cy)).toMatchObject({ state: 'waitlisted' })

  valued(await act(bo, { action: 'accept' }))
  expect(await rsvpOf(bo)).toMatchObject({ mode: 'in-person' })
})

it('doesn’t give up a seat that the guest got after the page was loaded', async () => {
  const { ana, bo } = await aFullRoom()
  valued(await cancelRsvpByLink(ana.link))

  expect(codeOf(await act(bo, keepingPlace))).toBe('seated-meanwhile')
  expect(await rsvpOf(bo)).toMatchObject({ state: 'going', mode: 'in-person' })
})

it('needs room online for the whole party', async () => {
  const { event, ana, bo } = await aFullRoom({ ...running(), onlineSeats: 1, plusOnes: 1 })
  const di = await aGuest(event, 'Di', { plusOnes: 1 })

  expect((await pageOf(bo)).mayJoinOnline).toBe(true)
  expect((await pageOf(di)).mayJoinOnline).toBe(false)
  expect(await newestMail(di)).not.toContain('Join online instead')
  expect(codeOf(await act(di, { ...keepingPlace, wait: true }))).toBe('seats-taken')
  expect(await rsvpOf(di)).toMatchObject({ state: 'waitlisted', mode: 'in-person', place: 3 })

  valued(await act(bo, keepingPlace))
  expect(await optionOf(event, ana)).toEqual({
    kind: 'board',
    whyNoCall: 'There aren’t enough free seats to join online.',
  })
})

it('gives an unapproved guest no seat, and promises them no link', async () => {
  const { event, bo } = await aFullRoom({ ...running(), approves: true })
  const page = await pageOf(bo)

  expect(page.mayJoinOnline).toBe(false)
  expect(callLinkHintForViewer(page.event, { state: page.state, access: null })).toBe('')
  expect(await optionOf(event, bo)).toEqual({ kind: 'board', whyNoCall: expect.stringContaining('has to approve') })

  valued(await act(bo, keepingPlace))
  expect(await rsvpOf(bo)).toMatchObject({ state: 'to-approve' })
})

it('works after the start, the deadline and a check-in, and an organizer can still give the seat in the room', async () => {
  const { event, ana, bo } = await aFullRoom(running())
  const olga = await aMember('Olga', 'organizer')
  await db().event.update({ where: { id: event.id }, data: { rsvpHours: 2 } })
  valued(await checkIn(olga, event.id, { personId: ana.id, came: true }))

  valued(await act(bo, keepingPlace))
  expect(codeOf(await seatGuest(olga, event.id, bo.id))).toBe('event-full')

  expect((await pageOf(ana)).mayJoinOnline).toBe(true)
  valued(await act(ana, toOnline))
  for (const guest of [ana, bo]) expect(await optionOf(event, guest)).toMatchObject({ kind: 'personal-link' })

  valued(await seatGuest(olga, event.id, bo.id))
  expect(await rsvpOf(bo)).toMatchObject({ mode: 'in-person', wanted: null })
})

it('lists a guest who joined online at their place on the waitlist', async () => {
  const { event, cy } = await aFullRoom()
  await aGuest(event, 'Di')
  valued(await act(cy, keepingPlace))

  const wish = { search: '', show: 'waitlisted', sort: 'order', page: 1 } as const
  const { guests } = valued(await getGuests(await aMember('Olga', 'organizer'), event.id, wish))
  expect(guests.map(({ name }) => name)).toEqual(['Bo', 'Cy', 'Di'])
})

it('gives a free seat in the room to a waiting guest who joined online, and then comes to the door', async () => {
  const { event, ana, bo } = await aFullRoom(running())
  valued(await act(bo, keepingPlace))
  valued(await act(ana, toOnline))

  valued(await checkIn(await aMember('Olga', 'organizer'), event.id, { personId: bo.id, came: true }))
  expect(await rsvpOf(bo)).toMatchObject({ state: 'going', mode: 'in-person', wanted: null })
})

it('leads only a signed-in guest straight to their RSVP page', async () => {
  const { event, ana, bo } = await aFullRoom(running())
  const leads = (onlineInstead: object) => ({ kind: 'board', onlineInstead })

  for (const guest of [ana, bo]) {
    const { email } = guest
    expect(await optionOf(event, guest)).toEqual(leads({ rsvpPath: expect.stringMatching(/^\/rsvp\//) }))
    expect(await optionOf(event, visitor, { email, by: 'invitation' })).toEqual(leads({ email }))
    for (const by of ['seat-cookie', 'invitation-cookie'] as const)
      expect(await optionOf(event, visitor, { email, by })).toEqual(leads({ email: null }))
  }
})

const linkToButton = /Join online instead:\s+\S+\/rsvp\//

it('is named in the waitlist’s email, and in the one with the link', async () => {
  const { event, ana, bo } = await aFullRoom()
  expect(await newestMail(bo)).toMatch(linkToButton)

  valued(await resendRsvpLink(event.slug, ana.email))
  expect(await newestMail(ana)).toMatch(linkToButton)
})

it.each([6 * day, 20 * hour, hour / 2])('is named in the reminder %i ms ahead, for the room only', async (ms) => {
  const { event, ana } = await aFullRoom(startingIn(ms))
  const di = await aGuest(event, 'Di', { mode: 'online' })
  await db().outgoingMail.deleteMany()

  await sendDueInvitationsAndReminders()
  expect(await newestMail(ana)).toMatch(linkToButton)
  expect(await newestMail(ana)).not.toContain('/j/')
  expect(await newestMail(di)).not.toMatch(linkToButton)
})
