import { expect, it } from 'vitest'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { cancelEvent, publishEvent } from '#domains/events/edit/commands'
import { getEvent } from '#domains/events/pages/queries'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { giveUpRole, setOwnNameShownOnEvent, volunteerForRole } from '#domains/events/roles/commands'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import {
  getEventRoles,
  getEventsWithOpenRoles,
  getRoleHoldersAndOpenRoles,
  getSeatsForWaitingHosts,
} from '#domains/events/roles/queries'
import { cancelRsvpAsMember, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { getMyUndoCancelPreview } from '#domains/events/rsvp/queries-undo-cancellation'
import type { EventPageView } from '#domains/events/view'
import { blockPerson } from '#domains/organize/commands-block-person'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { workers } from '#domains/wire'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox, outbox, queued } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, hour, rsvpsOf, valued } from '#tests/support/community/factories'

const all = { wantedModerators: 1, wantedNoteTakers: 1, wantedHosts: 1, wantedSpeakers: 1 }

const holdersOf = async (event: Event) =>
  (await db().eventRole.findMany({ where: { eventId: event.id }, include: { person: true } }))
    .map(({ person, role }) => `${person.name}: ${role}`)
    .sort()

const viewOf = async (who: Member | typeof visitor, event: Event, role: string) =>
  (await getEventRoles(who, event.id)).find((view) => view.role === role)

const subjects = async (who: Member) => (await mailbox(who.email)).map(({ subject }) => subject)

it('gives the last open role to one of two members who claim it at once, with a seat', async () => {
  const event = await anEvent({ wantedHosts: 1 })
  const people = [await aMember('Ana'), await aMember('Bo')]
  const done = await Promise.all(people.map((who) => volunteerForRole(who, event.id, 'host')))
  expect(done.map(codeOf).sort()).toEqual(['ok', 'role-taken'])
  const winner = people[done.findIndex(({ ok }) => ok)]
  expect(await holdersOf(event)).toEqual([`${winner?.name}: host`])
  expect(await rsvpsOf(event)).toMatchObject([{ personId: winner?.id, status: 'going' }])
  valued(await volunteerForRole(winner as Member, event.id, 'host'))
  expect(codeOf(await volunteerForRole(visitor, event.id, 'host'))).toBe('sign-in-first')
})

it('takes the offer to host a full event, and puts the member on the waitlist', async () => {
  const event = await anEvent({ ...all, capacity: 1 })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  valued(await volunteerForRole(ana, event.id, 'speaker'))

  valued(await volunteerForRole(bo, event.id, 'host'))
  expect((await rsvpsOf(event)).map(({ status }) => status)).toEqual(['going', 'waitlisted'])
  expect(await db().eventRole.count({ where: { personId: bo.id, role: 'host' } })).toBe(1)
})

it('seats a waitlisted host who is accepted, but creates or approves no RSVP', async () => {
  const event = await anEvent({ wantedHosts: 2, capacity: 1 })
  const olga = await aMember('Olga', 'organizer')
  const [bo, cy, di] = [await aMember('Bo'), await aMember('Cy'), await aMember('Di')]
  const accept = async ({ email }: Member) => valued(await assignRole(olga, event.id, { role: 'host', email }))
  valued(await rsvpAsMember(await aMember('Ana'), event.id))
  for (const host of [bo, cy]) valued(await volunteerForRole(host, event.id, 'host'))
  await db().rsvp.updateMany({ where: { personId: cy.id }, data: { awaitsApproval: true } })
  expect(await getSeatsForWaitingHosts(olga, event.id)).toEqual({ [bo.id]: 1 })

  expect([await accept(bo), await accept(bo), await accept(cy), await accept(di)]).toEqual(['seated', null, null, null])

  expect(await rsvpsOf(event)).toMatchObject([
    { status: 'going' },
    { status: 'going' },
    { status: 'waitlisted', awaitsApproval: true },
  ])
  expect(await outbox('rsvp-seated')).toMatchObject([{ recipient: bo.email }])
})

it('leaves an accepted host in the room who waits to switch to online', async () => {
  const event = await anEvent({ wantedHosts: 1, mode: 'hybrid', separateSeats: true, capacity: 1, onlineSeats: 1 })
  const [olga, bo] = [await aMember('Olga', 'organizer'), await aMember('Bo')]
  valued(await rsvpAsMember(await aMember('Ana'), event.id, { mode: 'online' }))
  valued(await volunteerForRole(bo, event.id, 'host'))
  await db().rsvp.updateMany({ where: { personId: bo.id }, data: { wantedMode: 'online' } })

  expect(valued(await assignRole(olga, event.id, { role: 'host', email: bo.email }))).toBeNull()

  expect(await db().rsvp.findFirst({ where: { personId: bo.id } })).toMatchObject({
    mode: 'in-person',
    status: 'going',
  })
})

it('leaves no one on the waitlist who claims another role at a full event', async () => {
  const event = await anEvent({ ...all, capacity: 1 })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  valued(await volunteerForRole(ana, event.id, 'speaker'))
  expect(codeOf(await volunteerForRole(bo, event.id, 'note-taker'))).toBe('no-seat')
  expect(await rsvpsOf(event)).toHaveLength(1)
  // Moderators need no seat.
  valued(await volunteerForRole(bo, event.id, 'moderator'))
  expect(await holdersOf(event)).toEqual(['Ana: speaker', 'Bo: moderator'])
})

it('gives claimed rights over the board only once an organizer accepts', async () => {
  const event = await anEvent(all)
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  valued(await volunteerForRole(ana, event.id, 'moderator'))
  valued(await setOwnNameShownOnEvent(ana, event.id, 'moderator', true))
  expect((await getEvent(ana, event.slug))?.moderates).toBe(false)
  expect(codeOf(await volunteerForRole(bo, event.id, 'moderator'))).toBe('role-taken')
  expect(await viewOf(bo, event, 'moderator')).toBeUndefined()
  expect(codeOf(await assignRole(ana, event.id, { role: 'moderator', email: ana.email }))).toBe('organizers-only')
  expect(valued(await getRoleHoldersAndOpenRoles(olga, event.id)).people).toMatchObject([{ name: 'Ana', waits: true }])

  valued(await assignRole(olga, event.id, { role: 'moderator', email: ana.email }))
  expect((await getEvent(ana, event.slug))?.moderates).toBe(true)
  expect(await viewOf(bo, event, 'moderator')).toMatchObject({ open: 0, names: ['Ana'] })
  await deliver()
  expect(await subjects(ana)).toEqual(['You’re moderating: Coffee Chat'])
  expect(await subjects(olga)).toEqual(['Someone wants to moderate: Coffee Chat'])

  valued(await giveUpRole(ana, event.id, 'moderator'))
  expect((await getEvent(ana, event.slug))?.moderates).toBe(false)
  expect(await viewOf(bo, event, 'moderator')).toMatchObject({ open: 1, names: [] })

  valued(await volunteerForRole(bo, event.id, 'moderator'))
  valued(await removeRole(olga, event.id, { role: 'moderator', personId: bo.id }))
  await deliver()
  expect(await subjects(bo)).toEqual(['You don’t need to moderate: Coffee Chat'])
  valued(await volunteerForRole(olga, event.id, 'moderator'))
  expect((await getEvent(olga, event.slug))?.moderates).toBe(true)
})

it('names people on the event’s page only if they agreed, and no organizer hid their name', async () => {
  const event = await anEvent(all)
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  valued(await volunteerForRole(ana, event.id, 'host'))
  expect(await viewOf(visitor, event, 'host')).toBeUndefined()
  expect(await viewOf(ana, event, 'host')).toMatchObject({ names: [], mine: { agreed: false } })
  valued(await setOwnNameShownOnEvent(ana, event.id, 'host', true))
  expect(await viewOf(visitor, event, 'host')).toMatchObject({ names: ['Ana'], mine: null })
  valued(await setNameHiddenOnAllBoards(olga, { personId: ana.id, hidden: true }))
  expect(await viewOf(visitor, event, 'host')).toBeUndefined()
  valued(await setNameHiddenOnAllBoards(olga, { personId: ana.id, hidden: false }))

  // They can change their mind after the event, when nothing else can change.
  await db().event.update({ where: { id: event.id }, data: { startsAt: fromNow(-day), endsAt: fromNow(-hour) } })
  expect(await getEventRoles(visitor, event.id)).toMatchObject([{ role: 'host', names: ['Ana'] }])
  expect(codeOf(await giveUpRole(ana, event.id, 'host'))).toBe('event-over')
  expect(codeOf(await volunteerForRole(ana, event.id, 'speaker'))).toBe('event-over')
  valued(await setOwnNameShownOnEvent(ana, event.id, 'host', false))
  expect(await getEventRoles(visitor, event.id)).toEqual([])
  expect(codeOf(await setOwnNameShownOnEvent(ana, event.id, 'speaker', true))).toBe('no-such-role')
})

it('frees the roles of people who cancel, are blocked, or delete their account', async () => {
  const event = await anEvent({ ...all, wantedHosts: 3 })
  const [olga, ana, bo, cy] = [
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
    await aMember('Bo'),
    await aMember('Cy'),
  ]
  for (const who of [ana, bo, cy]) valued(await volunteerForRole(who, event.id, 'host'))
  valued(await volunteerForRole(ana, event.id, 'speaker'))
  valued(await cancelRsvpAsMember(ana, event.id))
  expect(await holdersOf(event)).toEqual(['Bo: host', 'Cy: host'])
  valued(await blockPerson(olga, bo.id))
  valued(await deleteOwnAccount(cy, { email: cy.email, words: false }))
  expect(await holdersOf(event)).toEqual([])
  const told = (await outbox('event-roles-changed')).map(
    ({ payload }) => payload as { change: string; roles: string[] },
  )
  expect(told.filter(({ change }) => change === 'returned').map(({ roles }) => roles)).toEqual([
    ['host', 'speaker'],
    ['host'],
    ['host'],
  ])
})

it('gives roles back to someone who undoes a cancellation, unless someone else took them', async () => {
  const event = await anEvent(all)
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  for (const role of ['host', 'speaker'] as const) valued(await volunteerForRole(ana, event.id, role))
  // More than the event wants.
  valued(await volunteerForRole(bo, event.id, 'note-taker'))
  await db().event.update({ where: { id: event.id }, data: { wantedNoteTakers: 0 } })
  for (const who of [ana, bo]) valued(await cancelRsvpAsMember(who, event.id))
  await deliver()
  expect((await mailbox(ana.email))[0]?.text).toContain('You’re no longer hosting and speaking at this event.')
  valued(await volunteerForRole(olga, event.id, 'speaker'))

  const undo = async (who: Member) => getMyUndoCancelPreview(who, (await getEvent(who, event.slug)) as EventPageView)
  expect(await undo(ana)).toEqual({ from: 'seat', seat: true, roles: ['host'], getsNotes: false })
  for (const who of [ana, bo]) valued(await undoCancelAsMember(who, event.id))
  expect(await holdersOf(event)).toEqual(['Ana: host', 'Bo: note-taker', 'Olga: speaker'])
})

it('gives no role back to someone whose seat is gone', async () => {
  const event = await anEvent({ ...all, capacity: 1 })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  valued(await volunteerForRole(ana, event.id, 'host'))
  valued(await rsvpAsMember(bo, event.id))
  valued(await cancelRsvpAsMember(ana, event.id))
  valued(await undoCancelAsMember(ana, event.id))
  expect(await holdersOf(event)).toEqual([])
})

it('tells organizers three times an hour, then once about the rest', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const [event, other] = [await anEvent(all), await anEvent({ ...all, title: 'Tea Time' })]
  valued(await volunteerForRole(ana, event.id, 'note-taker'))
  await deliver()
  const [first] = await mailbox(olga.email)
  expect(first?.subject).toBe('You have a note-taker: Coffee Chat')
  expect(first?.text).toContain('Note-taker: Ana\nStill needed: 1 moderator, 1 host, and 1 speaker')
  valued(await giveUpRole(ana, event.id, 'note-taker'))
  valued(await volunteerForRole(ana, event.id, 'host'))
  await deliver()
  expect((await subjects(olga)).slice(0, 2).sort()).toEqual([
    'Someone wants to host: Coffee Chat',
    'Your note-taker can’t make it: Coffee Chat',
  ])
  for (const role of ['speaker', 'note-taker'] as const) valued(await volunteerForRole(ana, event.id, role))
  valued(await volunteerForRole(ana, other.id, 'host'))
  expect((await queued()).filter((mail) => mail.startsWith('event-roles'))).toHaveLength(4)
  const late = (await outbox('event-roles-changed')).find(({ sentAt, droppedAt }) => !sentAt && !droppedAt)
  await workers['send-mail']({ mailId: late?.id ?? '' }, { attempt: 1, last: false })
  const [rest] = await mailbox(olga.email)
  expect(rest?.subject).toBe('Roles changed at 2 events')
  expect(rest?.text).toContain('Tea Time\nHost: Ana (not accepted yet)\n')
})

it('lets organizers give roles to members, who hear of it once the event is published', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const event = await anEvent({ status: 'draft' })
  const host = { role: 'host', email: ana.email } as const
  for (const _twice of [1, 2]) valued(await assignRole(olga, event.id, host))
  expect(await queued()).toEqual([])
  expect(await assignRole(olga, event.id, { role: 'host', email: 'new@example.org' })).toMatchObject({
    failure: { fields: { email: [expect.stringContaining('Guests')] } },
  })
  valued(await publishEvent(olga, event.id))
  await deliver()
  expect((await mailbox(ana.email))[0]).toMatchObject({
    subject: 'You’re hosting: Coffee Chat',
    text: expect.stringContaining('You don’t have a seat yet.'),
  })
  expect(valued(await getRoleHoldersAndOpenRoles(olga, event.id)).people).toMatchObject([
    { name: 'Ana', hasSeat: false },
  ])
  for (const _twice of [1, 2]) valued(await removeRole(olga, event.id, { role: 'host', personId: ana.id }))
  await deliver()
  expect(await subjects(ana)).toEqual(['You don’t need to host: Coffee Chat', 'You’re hosting: Coffee Chat'])
})

it('says in the reminder what someone does', async () => {
  const event = await anEvent({ ...all, startsAt: fromNow(23 * hour), endsAt: fromNow(day) })
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, event.id))
  await db().outgoingMail.deleteMany()
  for (const role of ['speaker', 'note-taker'] as const) valued(await volunteerForRole(ana, event.id, role))
  await sendDueInvitationsAndReminders()
  await deliver()
  const [reminder] = await mailbox(ana.email)
  expect(reminder?.text).toContain('You’re taking notes and speaking at this event.')
})

it('lists the open roles of upcoming events for everyone', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const later = await anEvent({ wantedHosts: 2, startsAt: fromNow(9 * day), endsAt: fromNow(10 * day) })
  const event = await anEvent({ wantedHosts: 1, wantedSpeakers: 2 })
  const off = await anEvent(all)
  for (const change of [{ status: 'draft' as const }, { startsAt: fromNow(-day), endsAt: fromNow(-hour) }])
    await anEvent({ ...all, ...change })
  await anEvent()
  valued(await cancelEvent(olga, off.id, 'The room is gone.'))
  expect(codeOf(await volunteerForRole(ana, off.id, 'host'))).toBe('event-cancelled')
  expect(await getEventsWithOpenRoles()).toMatchObject([
    { id: event.id, needed: '1 host and 2 speakers' },
    { id: later.id, needed: '2 hosts' },
  ])
  valued(await volunteerForRole(ana, event.id, 'host'))
  expect((await getEventsWithOpenRoles())[0]).toMatchObject({ id: event.id, needed: '2 speakers' })
})
