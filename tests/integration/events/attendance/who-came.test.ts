import { describe, expect, it } from 'vitest'
import { joinBoard } from '#domains/board/commands'
import { guestSetCookieHeaderOf } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { countAttendanceSoFar, hasAttended, peopleMet } from '#domains/events/attendance/store'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { feedbackExpiry, feedbackTokenScope } from '#domains/events/feedback/schema'
import { getGuests, getNamesOnlyOnBoard } from '#domains/events/guests/queries'
import { invitationToken } from '#domains/events/invitations/mail'
import {
  findPersonalMeetingPath,
  getMeetingLinkPageData,
  linkMeetingRsvpToParticipant,
} from '#domains/events/meeting-links/meeting-links'
import { countMessageRecipients } from '#domains/events/messages/store'
import { getEvent } from '#domains/events/pages/queries'
import { linkCookieRsvpToParticipant } from '#domains/events/rsvp/invitation'
import { getEventRatings, submitFeedback } from '#domains/notes/feedback/feedback'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { makeInvitationCookie } from '#lib/http/invitation-cookie'
import { newId } from '#lib/ids'
import { accepted, aGuest, aMember, aTopic, codeOf, joins, run } from '#tests/integration/support/board'
import { actorOf } from '#tests/integration/support/closed-meeting'
import { anEvent, fromNow, hour } from '#tests/support/community/factories'

/** An event that is running, online unless changed. Its organizer joins by closing the board. */
async function aRunningEvent(change: Partial<Prisma.EventUncheckedCreateInput> = {}) {
  const event = await anEvent({ startsAt: fromNow(-hour / 2), endsAt: fromNow(hour / 2), mode: 'online', ...change })
  const olga = await aMember('Olga', 'organizer')
  return {
    event,
    olga,
    close: async () => accepted(await run(olga.claim, event.id, { type: 'set-phase', phase: 'closed' })),
    came: async () => (await getEvent(visitor, event.slug))?.came,
    /** A member with a seat. */
    async seated(name: string, more: Partial<Prisma.RsvpUncheckedCreateInput> = {}) {
      const { personId, claim } = await aMember(name)
      const data = { id: newId(), eventId: event.id, personId, status: 'going' as const, queuedAt: new Date(), ...more }
      return { personId, claim, rsvp: await db().rsvp.create({ data }), email: `${personId}@example.org` }
    },
  }
}

const byLink = { cameAt: new Date(), cameOnline: true }
const header = (setCookie: string) => setCookie.split(';')[0] ?? ''

describe('one person on the call', () => {
  async function outcomeOf({ id }: { id: string }) {
    const met = await db().$queryRaw<unknown[]>`SELECT 1 FROM "Event" e WHERE e."id" = ${id}::uuid AND ${peopleMet}`
    return { met: met.length > 0, came: await countAttendanceSoFar(db(), id) }
  }

  it('is no meeting and has no count, also on the board, until a second one joins the call', async () => {
    const { event, seated } = await aRunningEvent()
    const ada = await seated('Ada', byLink)
    expect(await outcomeOf(event)).toEqual({ met: false, came: null })

    await joins(ada, event.id)
    expect(await outcomeOf(event)).toEqual({ met: false, came: null })

    await seated('Ben', byLink)
    expect(await outcomeOf(event)).toEqual({ met: true, came: 2 })
  })

  it('meets a guest on the board, unless that guest used the same browser', async () => {
    const { event, seated } = await aRunningEvent()
    await seated('Ada', byLink)
    const { guest } = await aGuest(event.id)
    expect(await outcomeOf(event)).toEqual({ met: true, came: null })

    await db().rsvp.updateMany({ data: { participantId: guest ?? '' } })
    expect(await outcomeOf(event)).toEqual({ met: false, came: null })
  })

  it('meets a member on the board', async () => {
    const { event, olga, seated } = await aRunningEvent()
    await seated('Ada', byLink)
    await joins(olga, event.id)
    expect(await outcomeOf(event)).toEqual({ met: true, came: 2 })
  })

  it('counts if someone checked them in', async () => {
    const { event, seated } = await aRunningEvent()
    await seated('Ada', { cameAt: new Date() })
    expect(await outcomeOf(event)).toEqual({ met: true, came: 1 })
  })
})

describe('the count', () => {
  it('has members and guests on the board, and people who only used their link, each once', async () => {
    const { event, seated, close, came } = await aRunningEvent()
    await joins(await seated('Ada', byLink), event.id)
    await joins(await seated('Ben'), event.id)
    await seated('Cleo', byLink)
    await seated('Dev')
    expect(await came()).toBeNull()
    await joins(await aMember('Eli'), event.id)
    await aGuest(event.id)
    await close()
    expect(await came()).toBe(4)
  })

  it('is that of the door if more were checked in', async () => {
    const { event, seated, close, came } = await aRunningEvent({ mode: 'in-person' })
    await seated('Ada', { cameAt: new Date(), plusOnes: 2 })
    await db().walkIn.create({ data: { id: newId(), eventId: event.id, name: 'Ben', cameAt: new Date() } })
    await aGuest(event.id, 'Ada')
    await close()
    expect(await came()).toBe(4)
  })

  it('adds a moderator without a seat to the guests at the door', async () => {
    const { event, olga, seated, close, came } = await aRunningEvent({ mode: 'in-person' })
    for (const name of ['Ada', 'Ben', 'Cleo']) await seated(name, { cameAt: new Date() })
    await joins(await seated('Dev'), event.id)
    await joins(olga, event.id)
    await close()
    expect(await came()).toBe(5)
  })

  it('rises with the first check-in, although members are on the board without an RSVP', async () => {
    const { event, olga, seated } = await aRunningEvent({ mode: 'hybrid' })
    for (const member of [olga, await aMember('Ada'), await aMember('Ben')]) await joins(member, event.id)
    for (const name of ['Cleo', 'Dev']) await seated(name, byLink)
    expect(await countAttendanceSoFar(db(), event.id)).toBe(5)

    accepted(await addWalkIn(actorOf(olga, 'organizer'), event.id, { id: newId(), name: 'Wim' }))
    expect(await countAttendanceSoFar(db(), event.id)).toBe(6)
  })

  it('adds guests on the board to the plus-ones and walk-ins at the door', async () => {
    const { event, seated, close, came } = await aRunningEvent({ mode: 'in-person' })
    await seated('Ada', { cameAt: new Date(), plusOnes: 2 })
    await db().walkIn.create({ data: { id: newId(), eventId: event.id, name: 'Ben', cameAt: new Date() } })
    await joins(await seated('Cleo', { plusOnes: 1 }), event.id)
    await close()
    expect(await came()).toBe(5)
  })

  it('adds people on paper to those on the board, also after the votes were reset', async () => {
    const { event, olga, close, came } = await aRunningEvent({ mode: 'in-person' })
    await aGuest(event.id)
    accepted(await run(olga.claim, event.id, { type: 'set-phase', phase: 'voting' }))
    accepted(await run(olga.claim, event.id, { type: 'set-paper-voters', count: 2 }))
    accepted(await run(olga.claim, event.id, { type: 'fresh-ballots' }))
    await close()
    expect(await came()).toBe(4)
  })

  it('has no people on paper if the board wasn’t used at the event', async () => {
    const { event, olga, came } = await aRunningEvent({ startsAt: fromNow(5 * hour), endsAt: fromNow(6 * hour) })
    accepted(await run(olga.claim, event.id, { type: 'set-phase', phase: 'voting' }))
    accepted(await run(olga.claim, event.id, { type: 'set-paper-voters', count: 2 }))
    await db().event.update({ where: { id: event.id }, data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) } })
    expect(await came()).toBeNull()
  })

  it('is unknown if only the moderator used the board', async () => {
    const { event, olga, seated, close, came } = await aRunningEvent({ mode: 'in-person' })
    await seated('Ada')
    await aTopic(olga.claim, event.id)
    await close()
    expect(await came()).toBeNull()
  })

  it('leaves out someone whom a moderator removed', async () => {
    const { event, olga, close, came } = await aRunningEvent()
    const [spam] = [await aGuest(event.id, 'Spam'), await aGuest(event.id, 'Ada')]
    accepted(await run(olga.claim, event.id, { type: 'remove-participant', participantId: spam.guest ?? '' }))
    await close()
    expect(await came()).toBe(2)
  })

  it('adds a guest with a remembered seat to those who used their link, without showing that they came', async () => {
    const { event, olga, seated, close, came } = await aRunningEvent()
    for (const name of ['Ada', 'Ben']) await seated(name, byLink)
    const { email, rsvp } = await seated('Sam')
    const subscriber = { id: newId(), email, source: 'footer', askedAt: new Date(), confirmedAt: new Date() }
    await db().subscription.create({ data: subscriber })
    const cookies = header(makeInvitationCookie(event, invitationToken(event, subscriber)))
    await linkCookieRsvpToParticipant(cookies, event.id, (await aGuest(event.id, 'Sam')).guest ?? '')
    await close()
    expect(await came()).toBe(3)
    expect(await hasAttended(db(), rsvp.id)).toBe(true)
    const wish = { search: 'Sam', show: 'all', sort: 'name', page: 1 } as const
    expect(accepted(await getGuests(actorOf(olga, 'organizer'), event.id, wish)).guests).toMatchObject([
      { came: false },
    ])
  })
})

describe('people who came last time', () => {
  const reached = async () => countMessageRecipients(db(), (await anEvent()).id, ['last'])

  it('are everyone with a seat and the members on the board, unless there were check-ins', async () => {
    const { event, olga, seated, close } = await aRunningEvent()
    await seated('Ada', byLink)
    const ben = await seated('Ben')
    await seated('Cleo')
    await joins(await aMember('Eli'), event.id)
    await close()
    expect(await reached()).toBe(4)
    const wish = { search: '', show: 'all', sort: 'name', page: 1 } as const
    const absent = async () => accepted(await getGuests(actorOf(olga, 'organizer'), event.id, wish)).counts.absent
    expect(await absent()).toBe(0)
    await db().rsvp.update({ where: { id: ben.rsvp.id }, data: { cameAt: new Date() } })
    expect([await reached(), await absent()]).toEqual([3, 1])
  })
})

describe('after the board is closed', () => {
  it('a guest who signs in and presses “That’s me” keeps their notes and takeaway, and all votes stay', async () => {
    const { event, olga, close, came } = await aRunningEvent({ notesHidden: true })
    const gia = await aMember('Gia')
    const topicId = await aTopic(gia.claim, event.id)
    const guest = await aGuest(event.id, 'Gia')
    accepted(await run(olga.claim, event.id, { type: 'set-phase', phase: 'voting' }))
    for (const claim of [gia.claim, guest]) accepted(await run(claim, event.id, { type: 'vote', topicId }))
    await close()
    accepted(await run(olga.claim, event.id, { type: 'let-in', participantIds: [guest.guest ?? ''] }))
    accepted(await run(guest, event.id, { type: 'set-takeaway', text: 'Ask early' }))
    const both = { ...gia.claim, guest: guest.guest }
    accepted(await joinBoard(both, event.id, { id: newId(), name: 'Gia', merge: true }, null))
    expect(accepted(await getBoard(both, event.id))).toMatchObject({
      me: { guest: false, takeaway: { text: 'Ask early' } },
      topics: [{ votes: 2 }],
    })
    accepted(await run(gia.claim, event.id, { type: 'remove-takeaway' }))
    expect(await came()).toBe(2)
  })

  it('only someone who was checked in can still join', async () => {
    const { event, seated, close } = await aRunningEvent({ notesHidden: true })
    const [ida, absent] = [await seated('Ida', { cameAt: new Date() }), await seated('Abe')]
    await close()
    accepted(await run(ida.claim, event.id, { type: 'set-takeaway', text: 'Ask early' }))
    expect(codeOf(await joinBoard(absent.claim, event.id, { id: newId(), name: 'Abe' }, null))).toBe('board-closed')
  })

  it('someone who only watched adds no takeaway to private notes', async () => {
    const { event, close } = await aRunningEvent({ notesHidden: true })
    const { claim } = await aMember('Wes')
    accepted(await joinBoard(claim, event.id, { id: newId(), name: 'Wes', watching: true }, null))
    await close()
    expect(codeOf(await run(claim, event.id, { type: 'set-takeaway', text: 'Hello' }))).toBe('did-not-take-part')
  })

  it('a guest who rates there and from the thank-you, in one browser, rates once', async () => {
    const { event, seated, close } = await aRunningEvent()
    const [{ rsvp, email }, guest] = [await seated('Sam'), await aGuest(event.id, 'Sam')]
    await close()
    accepted(await run(guest, event.id, { type: 'rate', value: 1 }))
    const token = makeToken(rsvp.id, feedbackExpiry(event.endsAt), feedbackTokenScope({ eventId: event.id, email }))
    const cookies = header(guestSetCookieHeaderOf(event.id, guest.guest ?? ''))
    accepted(await submitFeedback(token, { action: 'rate', value: 2 }, cookies))
    expect(await getEventRatings(event.id)).toMatchObject({ count: 1 })
  })
})

describe('a guest who joined the board through a personal link to the call', () => {
  async function aGuestByLink(name: string) {
    const { event, seated } = await aRunningEvent()
    const ada = await seated('Ada', byLink)
    const token = (await findPersonalMeetingPath(event.id, ada.personId, false))?.split('/').at(-1) ?? ''
    const guest = (await aGuest(event.id, name)).guest ?? ''
    return { event, ada, token, guest }
  }

  it('is linked to the RSVP, but not on another event’s board', async () => {
    const [{ event, ada, token, guest }, other] = [await aGuestByLink('Ada'), await aGuestByLink('Ben')]
    await linkMeetingRsvpToParticipant(token, other.event.id, other.guest)
    await linkMeetingRsvpToParticipant(token, event.id, guest)
    expect(await getMeetingLinkPageData(visitor, token)).toMatchObject({ name: 'Ada', boardName: '' })
    const linked = await db().rsvp.findMany({ where: { participantId: { not: null } } })
    expect(linked).toMatchObject([{ id: ada.rsvp.id, participantId: guest }])
  })

  it.each([
    ['Ada', ''],
    ['Someone else', 'Someone else'],
  ])('named “%s” is called “%s” once Ada deletes her account', async (name, after) => {
    const { event, ada, token, guest } = await aGuestByLink(name)
    await linkMeetingRsvpToParticipant(token, event.id, guest)
    const actor = { ...actorOf(ada, 'member'), email: ada.email }
    accepted(await deleteOwnAccount(actor, { email: ada.email, words: false }))
    expect((await db().participant.findFirstOrThrow({ where: { id: guest } })).name).toBe(after)
  })
})

describe('the check-in list', () => {
  it('has a guest on the board as here, before and after a check-in, and the total so far', async () => {
    const { event, olga, seated } = await aRunningEvent({ mode: 'in-person' })
    const organizer = actorOf(olga, 'organizer')
    const list = async () => accepted(await getCheckInList(organizer, event.id))
    const ada = await seated('Ada')
    await seated('Ben')
    expect(await list()).toMatchObject({ total: null })

    await joins(ada, event.id)
    await aGuest(event.id)
    const onBoard = { guests: [{ came: true, checkedIn: false }, { came: false }], total: 2 }
    expect(await list()).toMatchObject(onBoard)

    accepted(await checkIn(organizer, event.id, { personId: ada.personId, came: true }))
    expect((await list()).guests[0]).toMatchObject({ came: true, checkedIn: true })
    accepted(await checkIn(organizer, event.id, { personId: ada.personId, came: false }))
    expect(await list()).toMatchObject(onBoard)
  })

  it('doesn’t reveal an author who never opened the board under the Chatham House Rule', async () => {
    const { event, olga, seated } = await aRunningEvent({ chathamHouse: true })
    const [ada, ben] = [await seated('Ada'), await seated('Ben')]
    for (const guest of [ada, ben]) await joins(guest, event.id)
    await db().participant.updateMany({ where: { personId: ben.personId }, data: { listed: false } })

    const { guests } = accepted(await getCheckInList(actorOf(olga, 'organizer'), event.id))
    expect(guests.map(({ came }) => came)).toEqual([true, false])
  })
})

it('names those who came by the board alone, unless they are hidden or under the Chatham House Rule', async () => {
  const { event, olga } = await aRunningEvent()
  const organizer = actorOf(olga, 'organizer')
  const others = { Hidden: { hidden: true }, Removed: { removedAt: new Date() }, Early: { attended: false } }
  for (const name of ['Zoë <b>', ...Object.keys(others)]) await aGuest(event.id, name)
  for (const [name, data] of Object.entries(others)) await db().participant.updateMany({ where: { name }, data })
  await joins(olga, event.id)
  expect(await getNamesOnlyOnBoard(organizer, event.id)).toEqual(['Olga', 'Zoë <b>'])

  await db().rsvp.create({
    data: { id: newId(), eventId: event.id, personId: olga.personId, status: 'going', queuedAt: new Date() },
  })
  expect(await getNamesOnlyOnBoard(organizer, event.id)).toEqual(['Zoë <b>'])
  expect(await getNamesOnlyOnBoard(visitor, event.id)).toEqual([])

  await db().event.update({ where: { id: event.id }, data: { chathamHouse: true } })
  expect(await getNamesOnlyOnBoard(organizer, event.id)).toEqual([])
})
