import { describe, expect, it } from 'vitest'
import { getPersonalCalendarFeed } from '#domains/events/calendar/feeds'
import { rsvpToken } from '#domains/events/calendar/queries'
import { invitationToken } from '#domains/events/invitations/mail'
import {
  checkInByMeetingLink,
  findSeatOfMeetingLink,
  getMeetingLinkPageData,
  seatPathOf,
} from '#domains/events/meeting-links/meeting-links'
import { getAddToCalendarLinks, getEventIcsFile, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { acceptInvitation, invitationCookiesFor } from '#domains/events/rsvp/invitation'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import { getRememberedSeat, openSeatLink, remembersGuestOfLink } from '#domains/events/rsvp/remembered-seat'
import { getJoinDetailsByRsvpLink } from '#domains/events/venue/venue'
import { getCalendarToken } from '#domains/people/account/personal-calendar-url'
import { visitor } from '#lib/auth/actor'
import { makeSeatCookie, readSeatCookie } from '#lib/auth/seat-cookie'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, day, fromNow, linkOf, valued } from '#tests/support/community/factories'

const room = 'https://meet.example.org/room'
const headerOf = (...lines: (string | null | undefined)[]) => lines.map((line) => line?.split(';')[0]).join('; ')

/** An online event that starts in five minutes, with seats for Ana and Bo. */
async function aCall() {
  const event = await anEvent({ mode: 'online', joinUrl: room, startsAt: fromNow(300_000), endsAt: fromNow(3_900_000) })

  async function seated(name: string) {
    const member = await aMember(name)
    valued(await rsvpAsMember(member, event.id))
    const rsvp = await db().rsvp.findFirstOrThrow({
      where: { personId: member.id },
      include: { event: true, person: true },
    })
    const token = seatPathOf(rsvp).replace('/seat/', '')
    const named = headerOf((await openSeatLink(visitor, null, token))?.cookie)
    const admitted = headerOf(makeSeatCookie(event, { rsvpId: rsvp.id, generation: 0, opensCall: true, browser: 'b' }))
    return { member, rsvp, token, named, admitted }
  }

  return { event, ana: await seated('Ana'), bo: await seated('Bo') }
}

describe('the link to the board', () => {
  it('names the seat for a visitor, without admitting them', async () => {
    const { event, ana, bo } = await aCall()

    expect(readSeatCookie(ana.named, event.id)).toMatchObject({ rsvpId: ana.rsvp.id, browser: null })
    expect(await getRememberedSeat(visitor, ana.named, event.id)).toMatchObject({
      name: 'Ana',
      joinPath: `/j/${ana.token}`,
    })
    expect(await openSeatLink(bo.member, null, ana.token)).toEqual({ slug: event.slug, cookie: null })
    expect(await openSeatLink(visitor, null, ana.token.slice(0, -9))).toBeNull()
  })

  it('leaves an admitted browser its seat, until another guest’s link is opened', async () => {
    const { ana, bo } = await aCall()
    const cookieAfter = async (token: string) => (await openSeatLink(visitor, ana.admitted, token))?.cookie
    expect(headerOf(await cookieAfter(ana.token))).toBe(ana.admitted)
    expect(headerOf(await cookieAfter(bo.token))).toBe(bo.named)
  })

  it('is forgotten once the links are revoked, or the guest is blocked', async () => {
    const { event, ana, bo } = await aCall()
    await db().rsvp.update({ where: { id: ana.rsvp.id }, data: { generation: 1 } })
    await db().person.update({ where: { id: bo.member.id }, data: { removedAt: new Date() } })

    for (const { named } of [ana, bo]) expect(await getRememberedSeat(visitor, named, event.id)).toBeNull()
  })
})

it('opens the call for someone else, checks no one in, and knows whose seat the browser has', async () => {
  const { ana, bo } = await aCall()
  for (const who of [{ someoneElse: true }, { actor: bo.member }])
    expect(valued(await checkInByMeetingLink(ana.token, who))).toEqual({ to: room })

  expect(await db().rsvp.count({ where: { cameAt: { not: null } } })).toBe(0)
  expect(await getMeetingLinkPageData(bo.member, ana.token)).toMatchObject({ name: 'Bo', signedIn: true })
  expect(await remembersGuestOfLink(visitor, ana.admitted, ana.token)).toBe(true)
  expect(await remembersGuestOfLink(visitor, bo.admitted, ana.token)).toBe(false)
})

describe.each([true, false])('a link that gives the seat: %s', (givesSeat) => {
  it('leads only to links of its own kind', async () => {
    const { event, ana } = await aCall()
    const { id, email } = ana.member
    const token = givesSeat ? rsvpToken(ana.rsvp) : linkOf(event, ana.rsvp.id, email)
    const feed = givesSeat
      ? await getCalendarToken(ana.member)
      : makeToken(id, fromNow(day), { purpose: 'calendar', subject: id, generation: 0 })
    const joinToken = seatPathOf({ ...ana.rsvp, givesSeat }).replace('/seat/', '')
    expect((await findSeatOfMeetingLink(joinToken, event.id)) !== null).toBe(givesSeat)

    const page = valued(await getRsvpLinkPageData(visitor, token))
    const answers = JSON.stringify([
      page,
      await getJoinOption(visitor, page.event, { email, by: 'rsvp-link', givesSeat: page.givesSeat }),
      await getJoinDetailsByRsvpLink(page),
      await getAddToCalendarLinks(page),
      await getEventIcsFile(visitor, event.slug, token),
      await getPersonalCalendarFeed(feed ?? ''),
    ]).replaceAll('\\r\\n ', '')

    const tokens = answers.match(new RegExp(`${ana.rsvp.id}\\.\\w+\\.[\\w-]+`, 'g'))
    expect(new Set(tokens)).toEqual(new Set([token, joinToken]))
  })

  it('names no seat from an invitation, unless it does and its press created the seat', async () => {
    const [{ event }, cy] = [await aCall(), await aMember('Cy')]
    const scope = { purpose: 'invitation', subject: `${event.id} ${cy.email}`, generation: 0 } as const
    const token = givesSeat ? invitationToken(event, cy) : `${event.id}.${makeToken(cy.id, fromNow(day), scope)}`
    const press = async () =>
      headerOf(...(await invitationCookiesFor(visitor, token, valued(await acceptInvitation(token, {})))))
    const [first, second] = [await press(), await press()]

    expect(readSeatCookie(first, event.id) !== null).toBe(givesSeat)
    expect(readSeatCookie(second, event.id)).toBeNull()
    expect(await getRememberedSeat(visitor, first, event.id)).toMatchObject({ by: 'invitation-cookie', joinPath: null })
  })
})

describe('under the Chatham House Rule, an RSVP link', () => {
  async function confirmed(event: Parameters<typeof aRequest>[0], email: string, topic?: string) {
    const { link } = await aRequest(event, email)
    valued(await actByRsvpLink(visitor, link, { action: 'confirm', topic }, 'a test'))
    return link
  }

  it('reveals its guest’s topic neither by its id nor by a repeat', async () => {
    const event = await anEvent({ chathamHouse: true })
    const links = [await confirmed(event, 'ana@example.org', 'Naps'), await confirmed(event, 'bo@example.org')]
    const { id } = await db().topic.findFirstOrThrow()

    for (const link of links) {
      expect(link).not.toContain(id)
      expect(codeOf(await actByRsvpLink(visitor, link, { action: 'change', id, topic: 'Naps' }, 'a test'))).toBe('ok')
    }
    expect(await db().topic.count()).toBe(1)
  })

  it('shows a topic that waits for approval only to its signed-in author', async () => {
    const ana = await aMember('Ana')
    const link = await confirmed(await anEvent({ chathamHouse: true, approves: true }), ana.email, 'Naps')

    expect(valued(await getRsvpLinkPageData(visitor, link)).heldTopics).toEqual([null])
    expect(valued(await getRsvpLinkPageData(ana, link)).heldTopics).toEqual(['Naps'])
  })
})
