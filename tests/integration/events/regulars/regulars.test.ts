import { expect, it } from 'vitest'
import { publishEvent } from '#domains/events/edit/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { getEvent, getSeriesForRegularSignup } from '#domains/events/pages/queries'
import { seatRegulars } from '#domains/events/regulars/commands'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { eventMails, seatConfirmationTemplates } from '#domains/events/rsvp/mail'
import { createSeries } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { blockPerson } from '#domains/organize/commands-block-person'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { jobs, mailbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const eventsOf = (seriesId: string) => db().event.findMany({ where: { seriesId }, orderBy: { startsAt: 'asc' } })
const statusesOf = async (eventId: string) =>
  (await db().rsvp.findMany({ where: { eventId }, include: { person: true }, orderBy: { createdAt: 'asc' } })).map(
    ({ person, status }) => `${person.name} ${status}`,
  )
const mailsTo = (recipient: string) =>
  db().outgoingMail.findMany({ where: { recipient }, orderBy: { createdAt: 'asc' } })

/** Runs the jobs that seat regulars, as the worker would. */
async function seatAll(seriesId: string): Promise<void> {
  for (const { id } of await eventsOf(seriesId)) await seatRegulars(id)
}

async function aSeries(change: Parameters<typeof seriesInput>[0] = {}) {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createSeries(olga, seriesInput({ ahead: '1', ...change })))
  return { olga, id }
}

it('seats a member at each new event, and invites them to a later one when it is near', async () => {
  const { id } = await aSeries()
  const ana = await aMember('Ana')
  valued(await setOwnRegularStatus(ana, id, 'on'))
  expect(await jobs()).toContain('seat-regulars')
  await seatAll(id)
  await db().series.update({ where: { id }, data: { ahead: 2 } })
  await createMissingEventsOfAllSeries()
  await seatAll(id)
  await seatAll(id)
  const [first, second] = await eventsOf(id)
  expect([await statusesOf(first?.id ?? ''), await statusesOf(second?.id ?? '')]).toEqual([
    ['Ana going'],
    ['Ana going'],
  ])
  await sendDueInvitationsAndReminders()
  expect(await mailsTo(ana.email)).toHaveLength(1)
  await db().event.update({
    where: { id: second?.id ?? '' },
    data: { startsAt: fromNow(6 * day), endsAt: fromNow(7 * day) },
  })
  await Promise.all([sendDueInvitationsAndReminders(), sendDueInvitationsAndReminders()])
  const mails = await mailsTo(ana.email)
  expect(mails.map(({ kind }) => kind)).toEqual(['rsvp-confirmed', 'rsvp-confirmed'])
  const rendered = await seatConfirmationTemplates()['rsvp-confirmed'](mails[1]?.payload as never, ana.email)
  expect(rendered?.text).toContain('count you in for every event of this series')
  expect(rendered?.calendar?.method).toBe('REQUEST')
  expect(rendered?.text).toContain('Change or cancel your RSVP')
})

it('remembers the time zone of a member who is counted in', async () => {
  const { id } = await aSeries({ ahead: '2' })
  const ana = await aMember('Ana')
  const [first, second] = await eventsOf(id)
  valued(await rsvpAsMember(ana, first?.id ?? '', { timeZone: 'Asia/Tokyo' }))
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await seatAll(id)
  expect(await db().rsvp.findMany({ where: { eventId: second?.id ?? '' } })).toMatchObject([{ timeZone: 'Asia/Tokyo' }])
})

it('gives seats by the same rule as to everyone: a full event has a waitlist', async () => {
  const { id } = await aSeries({ capacity: '1' })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const [event] = await eventsOf(id)
  if (!event) throw new Error('The event is missing.')
  valued(await rsvpAsMember(ana, event.id))
  valued(await setOwnRegularStatus(bo, id, 'on'))
  await seatAll(id)
  expect(await statusesOf(event.id)).toEqual(['Ana going', 'Bo waitlisted'])
  const [mail] = await mailsTo(bo.email)
  const rendered = await eventMails['rsvp-waitlisted'](mail?.payload as never, bo.email)
  expect(rendered?.text).toContain('count you in for every event of this series')
  valued(await cancelRsvpAsMember(ana, event.id))
  expect(await statusesOf(event.id)).toEqual(['Ana cancelled', 'Bo going'])
})

it('leaves alone who canceled, who stopped, and who is blocked', async () => {
  const { olga, id } = await aSeries()
  const people = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy')] as const
  const [event] = await eventsOf(id)
  if (!event) throw new Error('The event is missing.')
  for (const person of people) valued(await setOwnRegularStatus(person, id, 'on'))
  const [ana, bo, cy] = people
  valued(await rsvpAsMember(ana, event.id))
  valued(await cancelRsvpAsMember(ana, event.id))
  valued(await setOwnRegularStatus(bo, id, 'off'))
  valued(await blockPerson(olga, cy.id))
  await seatAll(id)
  expect(await statusesOf(event.id)).toEqual(['Ana cancelled'])
  expect(await db().seriesRegular.findMany()).toMatchObject([{ personId: ana.id }])
})

it('waits until a draft is published', async () => {
  const { olga, id } = await aSeries()
  const ana = await aMember('Ana')
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await db().series.update({ where: { id }, data: { ahead: 2, publishes: false } })
  await createMissingEventsOfAllSeries()
  const draft = (await eventsOf(id)).at(-1)
  if (!draft) throw new Error('The draft is missing.')
  await seatRegulars(draft.id)
  expect(await statusesOf(draft.id)).toEqual([])
  valued(await publishEvent(olga, draft.id))
  await seatRegulars(draft.id)
  expect(await statusesOf(draft.id)).toEqual(['Ana going'])
})

it('is for members, and shows them only series with published events', async () => {
  const { olga, id } = await aSeries({ publishes: 'false' })
  const ana = await aMember('Ana')
  expect(codeOf(await setOwnRegularStatus(visitor, id, 'on'))).toBe('sign-in-first')
  expect(codeOf(await setOwnRegularStatus(ana, id, 'on'))).toBe('no-such-series')
  expect(codeOf(await setOwnRegularStatus(ana, newId(), 'on'))).toBe('no-such-series')
  expect(await getSeriesForRegularSignup(ana)).toEqual([])
  const [event] = await eventsOf(id)
  if (!event) throw new Error('The event is missing.')
  valued(await publishEvent(olga, event.id))
  valued(await setOwnRegularStatus(ana, id, 'on'))
  expect(await getSeriesForRegularSignup(ana)).toMatchObject([{ name: 'Coffee Chat', regular: true }])
  expect(await getEvent(ana, event.slug)).toMatchObject({ series: { id, regular: true } })
  expect(await getEvent(visitor, event.slug)).toMatchObject({ series: { id, regular: false } })
})

it('leaves no broken rows when a person, an event or a series is deleted', async () => {
  const { olga, id } = await aSeries()
  const ana = await aMember('Ana')
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await seatAll(id)
  valued(await deletePersonAsOrganizer(olga, { personId: ana.id, email: ana.email, words: true }))
  expect([await db().seriesRegular.count(), await db().rsvp.count()]).toEqual([0, 0])
  valued(await setOwnRegularStatus(olga, id, 'on'))
  await db().event.deleteMany()
  expect(await db().series.count()).toBe(1)
  await createMissingEventsOfAllSeries()
  await db().series.deleteMany()
  expect(await db().seriesRegular.count()).toBe(0)
  expect(await db().event.findMany()).toMatchObject([{ seriesId: null, status: 'published' }])
})

/** A regular with a seat in 20 days, who hasn't had its email. */
async function aRegularWithALaterSeat() {
  const { olga, id } = await aSeries({ ahead: '2' })
  const ana = await aMember('Ana')
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await runDueJobs()
  const eventId = (await eventsOf(id))[1]?.id ?? ''
  const update = (data: object) => db().event.update({ where: { id: eventId }, data })
  await update({ title: 'Later', capacity: 9, startsAt: fromNow(20 * day), endsAt: fromNow(20 * day + hour) })
  const mails = async () => {
    await runDueJobs()
    return (await mailbox(ana.email)).filter(({ subject }) => subject.endsWith('Later'))
  }
  return { olga, eventId, update, mails }
}

it('emails a regular when the invitation goes out, in place of the reminder a week before', async () => {
  const { olga, eventId, update, mails } = await aRegularWithALaterSeat()
  valued(await setOwnSubscription(await aMember('Bo'), 'on'))
  valued(await announceEvent(olga, eventId))
  expect(await mails()).toMatchObject([
    { subject: 'Your seat is saved: Later', text: expect.stringContaining('/settings#series') },
  ])

  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-14 * day) } })
  await update({ startsAt: fromNow(6 * day), endsAt: fromNow(6 * day + hour) })
  await sendDueInvitationsAndReminders()
  expect(await mails()).toHaveLength(1)
})

it('emails a regular on the invitation’s day if there is no one else to invite, unless it is held', async () => {
  const { update, mails } = await aRegularWithALaterSeat()
  const counts = []
  for (const change of [{ inviteDays: 14 }, { inviteDays: 21, inviteHeld: true }, { inviteHeld: false }]) {
    await update(change)
    await sendDueInvitationsAndReminders()
    counts.push((await mails()).length)
  }
  expect(counts).toEqual([0, 0, 1])
})
