import { describe, expect, it } from 'vitest'
import { countPeopleToApprove, hasExpectedGuests } from '#components/events/guests/guest-counts.ts'
import { runBoardCommand } from '#domains/board/commands'
import { getPersonalCalendarFeed } from '#domains/events/calendar/feeds'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { getGuestList } from '#domains/events/edit/queries'
import { addGuest, approveGuest, approveGuests, declineGuest, removeGuest } from '#domains/events/guests/commands'
import { getGuests } from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { getEvent, getEventWithGuestCounts, getMyRsvps, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignRole } from '#domains/events/roles/commands-assign'
import { cancelRsvpAsMember, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { guestState, isOnWaitlist, type RsvpState, rsvpStates } from '#domains/events/rules-guest-state'
import type { RsvpAction } from '#domains/events/schema'
import { getApprovalCounts } from '#domains/events/seats-and-waitlist/approval'
import { approveRsvps } from '#domains/events/seats-and-waitlist/commands'
import { awaitsApprovalSql, guestStateSql, onWaitlistSql } from '#domains/events/store-guest-state-sql'
import { getGuestListCsv } from '#domains/export/queries'
import { blockPerson } from '#domains/organize/commands-block-person'
import { getCalendarToken } from '#domains/people/account/personal-calendar-url'
import { type Member, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { reused } from '#tests/integration/support/reused'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { runDueJobs } from '#tests/support/community/due-jobs'
import {
  aMember,
  anEvent,
  aPerson,
  aRequest,
  codeOf,
  fromNow,
  hour,
  rsvpsOf,
  valued,
} from '#tests/support/community/factories'

const act = (link: string, action: RsvpAction) => actByRsvpLink(visitor, link, action, 'a test')
const inHours = (hours: number) => ({ startsAt: fromNow(hours * hour), endsAt: fromNow((hours + 1) * hour) })
const byName = (guests: readonly { name: string; state: string }[]) =>
  Object.fromEntries(guests.map(({ name, state }) => [name, state]))
const statesAt = async (event: Event) =>
  byName((await rsvpsOf(event)).map((rsvp) => ({ name: rsvp.person.name, state: guestState(rsvp, rsvp.person) })))
const asNamed = Object.fromEntries(rsvpStates.map((state) => [state, state]))

/** An event with one guest in each state, who is named after it. */
const everyState = reused(async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ approves: true, capacity: 2, ...inHours(20) })
  const guests = {} as Record<RsvpState, Member>
  for (const state of rsvpStates) {
    guests[state] = await aMember(state)
    valued(await rsvpAsMember(guests[state], event.id))
  }
  const { going, cancelled, offered, waitlisted, removed, declined, blocked } = guests
  valued(
    await approveGuests(
      olga,
      event.id,
      [going, cancelled, offered, waitlisted, removed].map(({ id }) => id),
    ),
  )
  valued(await removeGuest(olga, event.id, removed.id))
  valued(await declineGuest(olga, event.id, declined.id, 'This one is for members.'))
  valued(await blockPerson(olga, blocked.id))
  valued(await cancelRsvpAsMember(cancelled, event.id))
  return { olga, event, guests }
})

async function aHost(olga: Member, event: Event, name = 'Hal'): Promise<Member> {
  const host = await aMember(name)
  valued(await assignRole(olga, event.id, { role: 'host', email: host.email }))
  return host
}

it('gives the same state in SQL as in code, for all values of the columns', async () => {
  const { id: eventId } = await anEvent()
  const now = new Date()
  const statuses = ['going', 'waitlisted', 'cancelled'] as const
  const rows = statuses
    .flatMap((status) => [...statuses, null].map((cancelledFrom) => ({ status, cancelledFrom })))
    .flatMap((row) => [true, false].map((awaitsApproval) => ({ ...row, awaitsApproval })))
    .flatMap((row) => [now, null].map((offeredUntil) => ({ ...row, offeredUntil })))
  for (const row of rows)
    for (const removedAt of [now, null]) {
      const { id } = await aPerson(newId(), { removedAt })
      await db().rsvp.create({ data: { id, eventId, personId: id, queuedAt: now, ...row } })
      const found = await db().$queryRaw`
        SELECT ${guestStateSql('r')} AS state, ${onWaitlistSql('r')} AS waits, ${awaitsApprovalSql('r')} AS asks FROM "Rsvp" r WHERE id = ${id}::uuid`
      const state = guestState(row, { removedAt })
      expect(found).toEqual([{ state, waits: isOnWaitlist(state), asks: state === 'to-approve' }])
    }
})

it('shows the same state in lists, counts, the export, calendars and emails', async () => {
  const { olga, event, guests } = await everyState()
  const { link } = await aRequest(event, 'new@example.org')
  for (const email of ['new@example.org', guests.going.email]) await aRequest(event, email)
  expect(valued(await getRsvpLinkPageData(visitor, link)).state).toBe('unconfirmed')
  expect(byName(valued(await getGuestList(olga, event.id)).guests)).toEqual(asNamed)
  expect(byName(valued(await getCheckInList(olga, event.id)).guests)).toEqual(asNamed)
  for (const state of rsvpStates) {
    expect(await getMyRsvps(guests[state])).toMatchObject([{ state }])
    expect(await getEvent(guests[state], event.slug)).toMatchObject({ going: 1, waiting: 2, mine: { state } })
  }
  expect(valued(await getGuests(olga, event.id, guestListQuery.parse({ show: 'declined' })))).toMatchObject({
    guests: [{ name: 'declined' }],
    counts: { all: 8, going: 1, waitlisted: 2, 'to-approve': 1, cancelled: 1, declined: 1, removed: 1, blocked: 1 },
    unconfirmed: 1,
  })
  const { parties } = valued(await getEventWithGuestCounts(olga, event.id))
  expect(countPeopleToApprove(parties)).toBe(1)
  const expected = parties.filter((party) => hasExpectedGuests([party])).map(({ state }) => state)
  expect(expected.toSorted()).toEqual(['going', 'offered', 'to-approve', 'waitlisted'])
  expect([...(await getApprovalCounts(olga))]).toEqual([[event.id, 1]])
  expect([...(await getApprovalCounts(guests.going))]).toEqual([])

  const lines = valued(await getGuestListCsv(olga, event.id))
    .text.trim()
    .split('\r\n')
  expect(lines.map((line) => line.split(',')).map((cells) => `${cells[2]}/${cells[8]}`)).toEqual([
    'status/state',
    'going/going',
    'waitlist/offered',
    'waitlist/waitlist',
    'to approve/to approve',
    'canceled/canceled',
    'canceled/removed',
    'canceled/declined',
    'canceled/blocked',
  ])
  const calendar = async (guest: Member) => getPersonalCalendarFeed((await getCalendarToken(guest)) ?? '')
  expect(await calendar(guests['to-approve'])).toContain('SUMMARY:Waiting for approval: ')
  expect(await calendar(guests.offered)).toContain('SUMMARY:Seat offered: ')
  await deliver()
  expect(await mailbox(guests.declined.email)).toMatchObject([
    { subject: 'RSVP declined: Coffee Chat', text: expect.stringContaining('This one is for members.') },
  ])
})

it('keeps a decision when another organizer decides too, or approval is turned off', async () => {
  const { olga, event, guests } = await everyState()
  expect(codeOf(await declineGuest(olga, event.id, guests.going.id))).toBe('edited-meanwhile')
  expect(valued(await approveGuest(olga, event.id, guests.declined.id)).state).toBe('declined')
  await transaction((tx) => approveRsvps(tx, event.id))
  expect(await statesAt(event)).toEqual({ ...asNamed, 'to-approve': 'waitlisted' })
})

it('approves someone whom an organizer adds', async () => {
  const [olga, ana, event] = [
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
    await anEvent({ approves: true }),
  ]
  valued(await rsvpAsMember(ana, event.id))
  expect(valued(await addGuest(olga, event.id, ana)).state).toBe('going')
})

it('does not tell a party that an event with a free seat is full', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent({ capacity: 1, plusOnes: 1 })]
  valued(await rsvpAsMember(ana, event.id, { plusOnes: 1 }))
  await deliver()
  expect((await mailbox(ana.email))[0]?.text).toContain('There aren’t enough free seats for your party')
})

describe('topics', () => {
  async function onBoard(): Promise<string[]> {
    await runDueJobs()
    return (await db().topic.findMany({ orderBy: { title: 'asc' } })).map(({ title }) => title)
  }

  it('stay off the board until the guest is approved, in any way', async () => {
    const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent({ approves: true, ...inHours(1) })]
    const asks = async (topic: string) => {
      const person = await aPerson(topic)
      const { link } = await aRequest(event, person.email)
      valued(await act(link, { action: 'confirm', topic }))
      valued(await act(link, { action: 'change', topic }))
      return { ...person, link }
    }
    const [added, approved, door, spam] = [
      await asks('Added'),
      await asks('Approved'),
      await asks('Door'),
      await asks('Spam'),
    ]
    await asks('Rest')
    expect(await onBoard()).toEqual([])
    valued(await addGuest(olga, event.id, added))
    valued(await approveGuest(olga, event.id, approved.id))
    valued(await checkIn(olga, event.id, { personId: door.id, came: true }))
    valued(await declineGuest(olga, event.id, spam.id))
    expect(codeOf(await act(spam.link, { action: 'change', topic: 'More spam' }))).toBe('not-approved')
    expect(await onBoard()).toEqual(['Added', 'Approved', 'Door'])
    await transaction((tx) => approveRsvps(tx, event.id))
    valued(await addGuest(olga, event.id, spam))
    expect(await onBoard()).toEqual(['Added', 'Approved', 'Door', 'Rest'])
  })

  it('are refused on the board itself until then', async () => {
    const { event, guests } = await everyState()
    const propose = async ({ sessionId }: Member) =>
      codeOf(
        await runBoardCommand({ sessionId, guest: null }, event.id, {
          id: newId(),
          type: 'propose',
          title: 'Tea',
          details: '',
        }),
      )
    expect(await propose(guests['to-approve'])).toBe('not-approved')
    expect(await propose(guests.declined)).toBe('not-approved')
    expect(await propose(guests.waitlisted)).toBe('ok')
  })
})

describe('the door', () => {
  it('lets only organizers admit unapproved, declined and removed guests, and no one blocked ones', async () => {
    const { olga, event, guests } = await everyState()
    await db().event.update({ where: { id: event.id }, data: inHours(1) })
    const host = await aHost(olga, event)
    const tick = (by: Member, state: RsvpState, came = true) =>
      checkIn(by, event.id, { personId: guests[state].id, came })
    const refusal = await tick(host, 'blocked')
    expect(refusal).toMatchObject({ failure: { message: 'Ask an organizer to check this person in.' } })
    expect(await addWalkIn(host, event.id, guests.blocked)).toEqual(refusal)
    expect(codeOf(await tick(olga, 'blocked'))).toBe('removed')
    for (const state of ['to-approve', 'declined', 'removed'] as const) {
      expect(await tick(host, state)).toEqual(refusal)
      expect(await addWalkIn(host, event.id, guests[state])).toEqual(refusal)
      valued(await tick(olga, state))
      expect(await db().rsvp.findFirst({ where: { personId: guests[state].id } })).toMatchObject({
        status: 'going',
        awaitsApproval: false,
      })
      valued(await tick(olga, state, false))
    }
    // An hour before the start, the open offer has become a seat.
    expect(await statesAt(event)).toEqual({ ...asNamed, offered: 'going' })
  })

  it('does not tell a moderator or host whose email address they typed', async () => {
    const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent(inHours(1))]
    const [mo, guest, absent] = [await aMember('Mo'), await aMember('Gus'), await aMember('Pia Private')]
    valued(await assignRole(olga, event.id, { role: 'moderator', email: mo.email }))
    valued(await rsvpAsMember(guest, event.id))
    valued(await addWalkIn(mo, event.id, { id: newId(), name: 'Pia', email: absent.email }))
    valued(await addWalkIn(mo, event.id, { id: newId(), name: 'Other', email: guest.email }))
    const here = async (viewer: Member) =>
      valued(await getCheckInList(viewer, event.id)).guests.flatMap(({ name, came }) => (came ? name : []))
    expect(await here(mo)).toEqual(['Other', 'Pia'])
    expect(await here(olga)).toEqual(['Other', 'Pia Private'])
    expect(valued(await getGuests(mo, event.id, guestListQuery.parse({ q: 'Private' }))).found).toBe(0)
    valued(await addWalkIn(mo, event.id, { id: newId(), name: 'Gus Grant', email: guest.email }))
    expect(await here(mo)).toEqual(['Gus', 'Other', 'Pia'])
  })
})

describe('a host', () => {
  it('gets the role back as it was with Undo', async () => {
    const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent({ wantedHosts: 1 })]
    const doorAfterUndo = async (host: Member) => {
      for (const command of [rsvpAsMember, cancelRsvpAsMember, undoCancelAsMember])
        expect(codeOf(await command(host, event.id))).toBe('ok')
      return codeOf(await getCheckInList(host, event.id))
    }
    const volunteer = await aMember('Val')
    valued(await volunteerForRole(volunteer, event.id, 'host'))
    expect(await doorAfterUndo(volunteer)).toBe('organizers-only')
    expect(await doorAfterUndo(await aHost(olga, event))).toBe('ok')
  })

  it('is not signed in by an RSVP link, even after canceling', async () => {
    const event = await anEvent()
    const host = await aHost(await aMember('Olga', 'organizer'), event)
    const confirm = async (at: Event) => valued(await act((await aRequest(at, host.email)).link, { action: 'confirm' }))
    expect(await confirm(event)).toEqual({ session: null })
    valued(await cancelRsvpAsMember(host, event.id))
    expect(await confirm(await anEvent())).toEqual({ session: null })
  })
})
