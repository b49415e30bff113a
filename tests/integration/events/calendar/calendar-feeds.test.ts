import ICAL from 'ical.js'
import { expect, it } from 'vitest'
import { getPersonalCalendarFeed, getPublicCalendar } from '#domains/events/calendar/feeds'
import { cancelEvent } from '#domains/events/edit/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { getCalendarToken, resetCalendarUrl } from '#domains/people/account/personal-calendar-url'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { feedResponse } from '#lib/http/feed-response'
import { invitations } from '#tests/integration/support/invitations'
import { deliver } from '#tests/integration/support/mails'
import { statementsOf } from '#tests/integration/support/statements'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

const room = 'https://example.org/room'

/** The entries of a calendar by their title. */
function entriesOf(text: string | null) {
  const calendar = new ICAL.Component(ICAL.parse(text ?? ''))
  const entries = calendar.getAllSubcomponents('vevent').map((entry) => {
    const value = (name: string) => String(entry.getFirstPropertyValue(name) ?? '')
    return [value('summary'), { uid: value('uid'), status: value('status'), about: value('description') }] as const
  })
  return Object.fromEntries(entries)
}

const publicEntries = async () => entriesOf(await getPublicCalendar())
const tokenOf = async (member: Member) => (await getCalendarToken(member)) ?? ''
const ownEntries = async (member: Member) => entriesOf(await getPersonalCalendarFeed(await tokenOf(member)))

const past = (days: number) => ({ startsAt: fromNow(-days * day - hour), endsAt: fromNow(-days * day) })

it('has upcoming and past events, but no drafts', async () => {
  await anEvent({ title: 'Next' })
  await anEvent({ title: 'Last month', ...past(30) })
  await anEvent({ title: 'Years ago', ...past(700) })
  await anEvent({ title: 'Secret', status: 'draft' })
  expect(Object.keys(await publicEntries())).toEqual(['Next', 'Last month'])
})

it('has the UIDs of the invitations in emails', async () => {
  const [event, ana] = [await anEvent({ title: 'Next' }), await aMember('Ana')]
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  const [sent] = await invitations(ana.email)
  expect((await publicEntries()).Next?.uid).toBe(sent?.uid)
  expect((await ownEntries(ana)).Next?.uid).toBe(sent?.uid)
})

it('keeps a canceled event for 30 days', async () => {
  const [event, olga] = [await anEvent({ title: 'Off' }), await aMember('Olga', 'organizer')]
  valued(await cancelEvent(olga, event.id, 'The room is gone.'))
  expect((await publicEntries()).Off?.status).toBe('CANCELLED')
  await db().event.update({ where: { id: event.id }, data: { updatedAt: fromNow(-31 * day) } })
  expect(await publicEntries()).toEqual({})
})

it('has the link to join only in the calendars of people with a seat and moderators', async () => {
  const event = await anEvent({ title: 'Next', capacity: 1, mode: 'online' })
  const [ana, bo, mo, cy] = [await aMember('Ana'), await aMember('Bo'), await aMember('Mo'), await aMember('Cy')]
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })
  expect(await getPublicCalendar()).not.toContain(room)
  expect((await ownEntries(ana)).Next).toMatchObject({ status: 'CONFIRMED', about: expect.stringContaining('/j/') })
  expect(await getPersonalCalendarFeed(await tokenOf(ana))).not.toContain(room)
  expect((await ownEntries(mo)).Next?.about).toContain(room)
  const waiting = await ownEntries(bo)
  expect(Object.keys(waiting)).toEqual(['Waitlist: Next'])
  expect(waiting['Waitlist: Next']?.status).toBe('TENTATIVE')
  for (const secret of [room, '/j/']) expect(await getPersonalCalendarFeed(await tokenOf(bo))).not.toContain(secret)
  expect(await ownEntries(cy)).toEqual({})
  valued(await cancelRsvpAsMember(ana, event.id))
  expect(await ownEntries(ana)).toEqual({})
})

it('stops serving an address that was replaced, cut short, or belongs to someone who was blocked', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const old = await tokenOf(ana)
  expect(await getPersonalCalendarFeed(old)).toContain('BEGIN:VCALENDAR')
  valued(await resetCalendarUrl(ana))
  expect(await getPersonalCalendarFeed(old)).toBeNull()
  expect(await ownEntries(ana)).toEqual({})
  const current = await tokenOf(bo)
  for (const bad of ['', 'nonsense', current.slice(0, -5), current.replace(bo.id, ana.id)])
    expect(await getPersonalCalendarFeed(bad)).toBeNull()
  await db().person.update({ where: { id: bo.id }, data: { removedAt: new Date() } })
  expect(await getPersonalCalendarFeed(current)).toBeNull()
  expect(codeOf(await resetCalendarUrl(visitor))).toBe('sign-in-first')
})

it('answers 304 until an event changes', async () => {
  const event: Event = await anEvent({ title: 'Next' })
  const ask = (headers: Record<string, string> = {}) =>
    feedResponse(new Request('http://here/', { headers }), async () => ({
      type: 'text/calendar',
      text: await getPublicCalendar(),
    }))
  const etag = (await ask()).headers.get('etag') ?? ''
  expect(etag).toMatch(/^".{22}"$/)
  expect((await ask({ 'if-none-match': etag })).status).toBe(304)
  await db().event.update({ where: { id: event.id }, data: { title: 'Moved' } })
  expect((await ask({ 'if-none-match': etag })).status).toBe(200)
})

it('asks the database as often for many events as for one', async () => {
  await anEvent()
  const few = await statementsOf(() => getPublicCalendar())
  for (let more = 0; more < 20; more++) await anEvent()
  expect(await statementsOf(() => getPublicCalendar())).toBe(few)
})
