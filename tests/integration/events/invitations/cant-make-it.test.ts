import { expect, it } from 'vitest'
import { cancelEvent, restoreEvent } from '#domains/events/edit/commands'
import { removeGuest } from '#domains/events/guests/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { getInviteeCounts, getInvitees } from '#domains/events/invitations/queries'
import { countAnnouncementRecipients } from '#domains/events/invitations/store'
import { queueMessageMails } from '#domains/events/messages/commands'
import { seatRegulars } from '#domains/events/regulars/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { setInvitationDeclined } from '#domains/events/rsvp/decline-invitation'
import { getInvitation, getOwnDecline } from '#domains/events/rsvp/invitation'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { removeSubscriber, setOwnSubscription } from '#domains/people/subscriptions/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { changeAddress } from '#tests/integration/support/change-address'
import {
  announce,
  decline,
  endWithNotes,
  invitationOf,
  mailsTo,
  newsFor,
  saveSeatAndCancel,
  sendMessage,
} from '#tests/integration/support/invited-people'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

const tell = { emailInvited: true }

/** Sue and Ana, who has an account, are invited to a series' first event. */
async function invited() {
  const series = await threeEvents({ mode: 'in-person', place: 'Library' })
  const [sue, ana] = [await aSubscriber('sue'), await aMember('Ana')]
  valued(await setOwnSubscription(ana, 'on'))
  await announce(series.olga, series.first)

  return { ...series, sue, ana, counts: () => getInviteeCounts(series.olga, series.first) }
}

it('shows the answer to organizers only, creates no account, and can be taken back', async () => {
  const { olga, first, sue, ana, counts } = await invited()
  for (const _twice of [1, 2]) valued(await decline(sue))

  expect(await getInvitees(olga, first, 'declined')).toMatchObject({ people: [{ email: sue.email, hasRsvp: false }] })
  expect(await getInvitees(olga, first, 'unanswered')).toMatchObject({ people: [{ name: 'Ana' }] })
  expect(await getInvitees(ana, first, 'declined')).toBeNull()
  expect(await db().person.count({ where: { email: sue.email } })).toBe(0)
  expect(valued(await getInvitation(visitor, await invitationOf(sue))).declined).toEqual({
    getsNotes: true,
    hasRole: false,
  })

  valued(await decline(sue, 'undo'))
  expect(await counts()).toEqual({ invited: 2, declined: 0, unanswered: 2 })
})

it('sends nothing more about this date but the notes, once', async () => {
  const { olga, first, sue, ana, editOne } = await invited()
  valued(await decline(sue))

  for (const change of [
    () => editOne(first, { place: 'Cafe' }, tell),
    () => sendMessage(olga, first, { subscribers: true, unanswered: true }),
    () => cancelEvent(olga, first, 'Snow.', tell),
    () => restoreEvent(olga, first, tell),
    () => endWithNotes(olga, first),
    () => emailNotesToGuests(first),
  ]) {
    await change()
    await runDueJobs()
  }

  expect(await newsFor(ana)).toEqual(['You’re invited', 'Changed', 'Mugs', 'Canceled', 'Back on'])
  expect(await newsFor(sue)).toEqual(['You’re invited', 'Notes'])
  expect((await mailsTo(sue))[0]?.text).toMatch(/Clocks.*They drift.*See the next event.*Unsubscribe/s)
})

it('drops emails that were already queued', async () => {
  const { olga, first, sue, editOne } = await invited()
  await editOne(first, { place: 'Cafe' }, tell)
  valued(await sendMessage(olga, first, { subscribers: true }))
  await queueMessageMails((await db().guestMessage.findFirstOrThrow()).id)

  valued(await decline(sue))
  expect(await newsFor(sue)).toEqual(['You’re invited'])
})

it('lapses when the event moves, and refuses an answer about the old date', async () => {
  const { first, sue, editOne, counts } = await invited()
  const token = await invitationOf(sue)
  const { startsAt } = valued(await getInvitation(visitor, token)).event
  const answer = () => setInvitationDeclined(visitor, token, { action: 'decline', startsAt })
  valued(await answer())

  await editOne(first, { date: '2099-01-09' }, tell)
  expect(await newsFor(sue)).toEqual(['You’re invited', 'Changed'])
  expect(codeOf(await answer())).toBe('event-moved')
  expect(await counts()).toMatchObject({ declined: 0 })
})

it('lapses with a new format, and they hear of it', async () => {
  const { first, sue, editOne, counts } = await invited()
  valued(await decline(sue))

  await editOne(first, { mode: 'online', joinUrl: 'https://call.example.org/room' }, tell)
  expect(await newsFor(sue)).toEqual(['You’re invited', 'Changed'])
  expect(await counts()).toMatchObject({ declined: 0 })
})

it('holds when the event starts later on the same day', async () => {
  const { first, sue, editOne, counts } = await invited()
  valued(await decline(sue))

  await editOne(first, { startTime: '21:15', endTime: '22:15' }, tell)
  expect(await newsFor(sue)).toEqual(['You’re invited'])
  expect(await counts()).toMatchObject({ declined: 1 })
})

it('counts and lists an RSVP that its guest canceled, invited or not, also after a move', async () => {
  const { olga, first, ana, editOne, counts } = await invited()
  const [bo, cy] = [await aMember('Bo'), await aMember('Cy')]
  for (const guest of [ana, bo]) valued(await saveSeatAndCancel(guest, first))
  valued(await rsvpAsMember(cy, first))
  valued(await removeGuest(olga, first, cy.id))

  await editOne(first, { date: '2099-01-09' }, tell)
  expect(await counts()).toEqual({ invited: 2, declined: 2, unanswered: 1 })
  expect((await getInvitees(olga, first, 'declined'))?.people).toMatchObject([
    { name: 'Ana', hasRsvp: true },
    { name: 'Bo', hasRsvp: true },
  ])
  expect(await newsFor(ana)).not.toContain('Changed')
})

it('searches those who haven’t answered, and lists them in pages', async () => {
  const { olga, first } = await invited()
  const emails = Array.from({ length: 60 }, (_, at) => `guest${at + 10}@example.org`)
  for (const email of emails) await aSubscriber(email.replace('@example.org', ''))
  await db().invitation.createMany({ data: emails.map((email) => ({ eventId: first, email })) })
  const list = (search: string, page: number) => getInvitees(olga, first, 'unanswered', { search, page })

  const last = await list('', 9)
  expect(last).toMatchObject({ found: 62, page: 2, pages: 2 })
  expect(last?.people.map(({ email }) => email)).toEqual([...emails.slice(49), 'sue@example.org'])

  expect(await list('ANA', 1)).toMatchObject({ found: 1, people: [{ name: 'Ana' }] })
  expect(await list('guest42@', 1)).toMatchObject({ found: 1, people: [{ name: null }] })
  expect(await list('%', 1)).toMatchObject({ found: 0, pages: 1, people: [] })
})

it('doesn’t ask the organizer, a moderator or a speaker for an answer', async () => {
  const { olga, first, sue, ana, counts } = await invited()
  const mo = await aSubscriber('mo')
  valued(await setOwnSubscription(olga, 'on'))
  valued(await announceEvent(olga, first, { action: 'send-late' }))
  await runDueJobs()
  await db().moderatorInvitation.create({ data: { eventId: first, email: mo.email } })
  await db().eventRole.create({ data: { eventId: first, personId: ana.id, role: 'speaker' } })

  expect(await counts()).toEqual({ invited: 4, declined: 0, unanswered: 1 })
  valued(await sendMessage(olga, first, { unanswered: true }))
  await runDueJobs()
  expect(await db().outgoingMail.findMany({ where: { kind: 'guest-message' } })).toMatchObject([
    { recipient: sue.email },
  ])
})

it('stops no email to someone with a role, and their page says so', async () => {
  const { olga, first, ana } = await invited()
  await db().eventModerator.create({ data: { eventId: first, personId: ana.id } })
  valued(await decline(ana))

  expect(valued(await getInvitation(visitor, await invitationOf(ana))).declined).toMatchObject({ hasRole: true })
  valued(await sendMessage(olga, first, { subscribers: true }))
  expect(await newsFor(ana)).toContain('Mugs')

  await db().invitation.updateMany({ where: { email: ana.email }, data: { announced: false } })
  expect(await countAnnouncementRecipients(db(), first)).toBe(1)
})

it('gives way to a later RSVP, and never changes one', async () => {
  const { olga, first, ana, counts } = await invited()
  valued(await decline(ana))
  valued(await rsvpAsMember(ana, first))

  expect(codeOf(await decline(ana))).toBe('has-rsvp')
  expect(await db().rsvp.findMany()).toMatchObject([{ status: 'going' }])
  expect(await counts()).toMatchObject({ declined: 0, unanswered: 1 })

  valued(await sendMessage(olga, first, { going: true }))
  expect(await newsFor(ana)).toContain('Mugs')
})

it('doesn’t let another member answer a forwarded invitation', async () => {
  const { sue, ana } = await invited()
  expect(codeOf(await setInvitationDeclined(ana, await invitationOf(sue), { action: 'decline' }))).toBe('not-yours')
})

it.each(['the invitation', 'their RSVP'])('gives a new regular the seat that they said no to on %s', async (where) => {
  const { id, first, ana, counts } = await invited()
  valued(where === 'the invitation' ? await decline(ana) : await saveSeatAndCancel(ana, first))
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await runDueJobs()

  expect(await db().rsvp.count({ where: { status: 'going' } })).toBe(3)
  expect(await counts()).toMatchObject({ declined: 0 })
})

it('tells a new regular at once of a later seat that they had canceled', async () => {
  const { id, second, ana } = await invited()
  valued(await saveSeatAndCancel(ana, second))
  await runDueJobs()

  valued(await setOwnRegularStatus(ana, id, 'on'))
  expect((await mailsTo(ana)).find(({ text }) => text.includes('February 12'))?.subject).toMatch(/^Your seat is saved/)
})

it('shows a member their own no', async () => {
  const { olga, first, ana } = await invited()
  valued(await decline(ana))

  expect([await getOwnDecline(ana, first), await getOwnDecline(olga, first)]).toEqual([
    { getsNotes: true, hasRole: false },
    null,
  ])
})

it('keeps the no of someone who is a regular already', async () => {
  const { id, first, ana, counts } = await invited()
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await runDueJobs()

  valued(await cancelRsvpAsMember(ana, first))
  await seatRegulars(first)
  expect(await counts()).toMatchObject({ declined: 1 })
})

it('follows a change of address, and goes with a removed subscriber', async () => {
  const { olga, sue, ana } = await invited()
  for (const person of [ana, sue]) valued(await decline(person))

  const { email } = await changeAddress(ana, 'ana@new.example.org')
  valued(await removeSubscriber(olga, sue.id))
  expect(await db().invitation.findMany()).toMatchObject([{ email, announced: true, declinedAt: expect.any(Date) }])
  expect(await db().notesRequest.findMany()).toMatchObject([{ email }])
})
