import { expect, it } from 'vitest'
import { announceEvent } from '#domains/events/invitations/commands'
import { getHasGuestsToThank, getPendingNotesEmails } from '#domains/events/notes-recipients/queries'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { countReminders } from '#domains/events/reminders/store'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { mailBatchSize } from '#domains/mail/outbox'
import { startNotes } from '#domains/notes/editing/commands'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { getReminderLinkPageData } from '#domains/people/account/queries-reminder-link'
import { getOwnWantsReminders, setOwnWantsReminders } from '#domains/people/account/reminder-choice'
import { requestSignIn, saveProfile, signInByLink } from '#domains/people/commands'
import { getOwnData } from '#domains/privacy/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { deliver, mailbox, outbox, queued, tokenIn } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { reused } from '#tests/integration/support/reused'
import { aSubscriber } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, fromNow, hour, valued } from '#tests/support/community/factories'

const allReminders = ['Coming up', 'Still coming', 'Starting soon']
const footerLink = /\n-- \n.*Choose which emails you get:\nhttp\S+\/reminders\/[\w.-]+\n$/s

const turnOff = async (person: Member) => valued(await setOwnWantsReminders(person, false))
const subjectsOf = async ({ email }: Member) =>
  (await mailbox(email)).map(({ subject }) => subject.split(/[:?]/)[0]).reverse()
const move = ({ id }: Event, ms: number) =>
  db().event.update({ where: { id }, data: { startsAt: fromNow(ms), endsAt: fromNow(ms + hour) } })

/** Ana and Bo have the two seats. Ana has turned her reminders off. */
const scene = reused(async () => {
  const event = await anEvent({ capacity: 2 })
  const ana = await aMember('Ana')
  const bo = await aMember('Bo')
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))

  await db().outgoingMail.deleteMany()
  await turnOff(ana)
  return { event, ana, bo, olga: await aMember('Olga', 'organizer') }
})

async function remindAt(event: Event, times = [6 * day, 20 * hour, hour / 2]) {
  for (const ms of times) {
    await move(event, ms)
    await sendDueInvitationsAndReminders()
    await deliver()
  }
}

async function endWithNotes(olga: Member, event: Event) {
  await move(event, -day)
  valued(await startNotes(olga, event.id))
  const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
  valued(await publishAndSendNow(olga, event.id, { markdown: '## Clocks\n\n- They drift.', revision }))
}

it('stops three reminders and the thank-you, counts none of them, and links to the switch in each', async () => {
  const { event, ana, bo, olga } = await scene()
  await remindAt(event)
  await endWithNotes(olga, event)
  expect(await getPendingNotesEmails(olga, event.id)).toMatchObject({ guests: 1, others: 0 })
  expect(await getHasGuestsToThank(olga, event.id)).toBe(true)
  await runDueJobs()

  expect((await outbox()).filter(({ recipient }) => recipient === ana.email)).toEqual([])
  expect(await subjectsOf(bo)).toEqual([...allReminders, 'Thanks for coming'])
  expect(await countReminders(event.id)).toEqual({ week: 1, day: 1, hour: 1, thanks: 1, kept: 0 })
  expect(await getPendingNotesEmails(olga, event.id)).toMatchObject({ guests: 0 })
  expect(await getHasGuestsToThank(olga, event.id)).toBe(false)
  for (const mail of await mailbox(bo.email)) {
    const token = tokenIn(mail, 'reminders')
    expect(mail.text).toMatch(footerLink)
    expect(mail.html).toContain(`/reminders/${token}"`)
    // Only Bo has reminders on.
    expect(await getReminderLinkPageData(token)).toEqual({ wantsReminders: true })
  }
})

it.each([
  ['waits', {}, ['Still coming']],
  ['waits to switch to the room', { status: 'going', mode: 'online', wantedMode: 'in-person' }, ['Still coming']],
  ['waits for another kind of seat', { mode: 'online' }, []],
  ['only waits for approval', { awaitsApproval: true }, []],
] as const)('asks “Still coming?” only if the seat is needed: someone %s', async (_, data, expected) => {
  const { event, ana } = await scene()
  const cy = await aMember('Cy')
  valued(await rsvpAsMember(cy, event.id))
  if ('mode' in data) await db().event.updateMany({ data: { mode: 'hybrid', separateSeats: true, onlineSeats: 1 } })
  await db().rsvp.updateMany({ where: { personId: cy.id }, data })

  await remindAt(event)
  expect(await subjectsOf(ana)).toEqual(expected)
})

it('asks once someone begins to wait on the last day', async () => {
  const { event, ana } = await scene()
  await remindAt(event, [20 * hour])
  expect(await subjectsOf(ana)).toEqual([])

  valued(await rsvpAsMember(await aMember('Cy'), event.id))
  await remindAt(event, [10 * hour, 9 * hour])
  expect(await subjectsOf(ana)).toEqual(['Still coming'])
})

it.each<[string, (ids: { eventId: string; personId: string }) => Promise<unknown>]>([
  ['moderator', (data) => db().eventModerator.create({ data })],
  ['host', (ids) => db().eventRole.create({ data: { ...ids, role: 'host' } })],
  [
    'organizer',
    async (ids) => {
      await db().person.update({ where: { id: ids.personId }, data: { role: 'organizer' } })
      await db().owner.create({ data: { id: newId(), ...ids } })
    },
  ],
])('still reminds the event’s %s, but sends no thank-you', async (_, giveRole) => {
  const { event, ana, olga } = await scene()
  await giveRole({ eventId: event.id, personId: ana.id })
  await remindAt(event)
  await endWithNotes(olga, event)
  await runDueJobs()

  expect(await subjectsOf(ana)).toEqual(allReminders)
})

it('reminds of a role without a seat, but not of a seat at another event', async () => {
  const { event, ana } = await scene()
  const other = await anEvent()
  await db().eventModerator.create({ data: { eventId: other.id, personId: ana.id } })
  await remindAt(event)
  await remindAt(other)

  expect(await subjectsOf(ana)).toEqual(['Coming up', 'Coming up', 'Starting soon'])
})

it('still sends the calendar invite that a regular gets a week before', async () => {
  const { event, ana } = await scene()
  await db().rsvp.updateMany({ where: { personId: ana.id }, data: { invitationDue: true, sequence: -1 } })
  await remindAt(event)

  expect((await queued()).filter((mail) => mail.endsWith(ana.email))).toEqual(['rsvp-confirmed ana@example.org'])
})

it('drops a reminder that already waits, and sends it if the switch is turned on in time', async () => {
  const { event, bo } = await scene()
  await move(event, 20 * hour)
  await sendDueInvitationsAndReminders()
  await turnOff(bo)
  await deliver()
  expect(await subjectsOf(bo)).toEqual([])
  expect(await countReminders(event.id)).toMatchObject({ day: 0 })

  valued(await setOwnWantsReminders(bo, true))
  await remindAt(event, [19 * hour])
  expect(await subjectsOf(bo)).toEqual(['Still coming'])
})

it('sends requested notes in place of a thank-you that already waits', async () => {
  const { event, bo, olga } = await scene()
  valued(await requestNotesAsMember(bo, event.slug))
  await endWithNotes(olga, event)
  await emailNotesToGuests(event.id)
  // The jobs that would send the requested notes have had their turn.
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`
  await turnOff(bo)
  await deliver()
  await runDueJobs()

  expect(await subjectsOf(bo)).toEqual(['Notes'])
  expect(await countReminders(event.id)).toMatchObject({ thanks: 0 })
})

it('sends a skipped guest the notes on request, and the ordinary invitation', async () => {
  const { event, ana, olga } = await scene()
  await aSubscriber('ana')
  const next = await anEvent()
  await endWithNotes(olga, event)
  await runDueJobs()

  valued(await requestNotesAsMember(ana, event.slug))
  expect(await getPendingNotesEmails(olga, event.id)).toMatchObject({ guests: 0, others: 1 })
  await runDueJobs()
  expect(await subjectsOf(ana)).toEqual(['Notes'])

  valued(await announceEvent(olga, next.id, { action: 'send' }))
  await runDueJobs()
  expect((await mailbox(ana.email)).map(({ text }) => text.includes('/invitation/'))).toEqual([true, false])
})

it('reaches the others, and ends, if more than a batch of guests is skipped', async () => {
  const { event, ana, olga } = await scene()
  const seat = await db().rsvp.findFirstOrThrow({
    where: { personId: ana.id },
    omit: { answers: true, heldTopics: true },
  })
  const ids = Array.from({ length: mailBatchSize }, () => newId())
  await db().person.createMany({
    data: ids.map((id) => ({ id, email: `${id}@example.org`, name: 'Quiet', wantsReminders: false })),
  })
  await db().rsvp.createMany({ data: ids.map((id) => ({ ...seat, id, personId: id })) })

  await remindAt(event, [20 * hour])
  await endWithNotes(olga, event)
  await emailNotesToGuests(event.id)
  expect(await queued()).toEqual(['event-reminder bo@example.org', 'event-thanks bo@example.org'])
})

it('leads a guest who has never signed in from an email of 0.13.0 to the switch', async () => {
  const { bo } = await scene()
  await db().person.update({ where: { id: bo.id }, data: { hasSignedIn: false } })
  valued(await requestSignIn({ email: bo.email, to: '/settings#reminders' }, 'a browser'))
  await deliver()

  const token = tokenIn((await mailbox(bo.email))[0], 'sign-in/link')
  expect(valued(await signInByLink({ token }, 'a test'))).toMatchObject({ to: '/settings#reminders' })
  expect((await setOwnWantsReminders(visitor, false)).ok).toBe(false)
})

it('keeps the choice when the profile is saved, and has it in the data download', async () => {
  const { ana, bo } = await scene()
  valued(await saveProfile(ana, { name: 'Ana Lima', timeZone: 'UTC' }))

  expect([await getOwnWantsReminders(ana), await getOwnWantsReminders(bo)]).toEqual([false, true])
  expect(valued(await getOwnData(ana))).toMatchObject({ profile: { wantsReminders: false } })
})
