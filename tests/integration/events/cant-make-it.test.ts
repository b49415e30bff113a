import { expect, it } from 'vitest'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { cancelEvent, restoreEvent } from '#lib/events/edit/commands'
import { getInviteeCounts, getInviteeGroups } from '#lib/events/invitations/queries'
import { queueMessageMails } from '#lib/events/messages/commands'
import { setOwnRegularStatus } from '#lib/events/regulars/commands'
import { rsvpAsMember } from '#lib/events/rsvp/commands'
import { setInvitationDeclined } from '#lib/events/rsvp/decline-invitation'
import { getInvitation } from '#lib/events/rsvp/invitation'
import { emailNotesToGuests } from '#lib/notes/emails/commands'
import { removeSubscriber, setOwnSubscription } from '#lib/people/subscriptions/commands'
import { changeAddress } from '#tests/support/change-address'
import { runDueJobs } from '#tests/support/due-jobs'
import { aMember, codeOf, valued } from '#tests/support/factories'
import {
  announce,
  decline,
  endWithNotes,
  invitationOf,
  mailsTo,
  newsFor,
  sendMessage,
} from '#tests/support/invited-people'
import { aSubscriber, threeEvents } from '#tests/support/three-events'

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

  expect(await getInviteeGroups(olga, first)).toMatchObject([
    { answer: 'declined', people: [{ email: sue.email }] },
    { answer: 'unanswered', people: [{ name: 'Ana' }] },
  ])
  expect(await getInviteeGroups(ana, first)).toEqual([])
  expect(await db().person.count({ where: { email: sue.email } })).toBe(0)
  expect(valued(await getInvitation(visitor, await invitationOf(sue))).declined).toEqual({ getsNotes: true })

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
  expect((await mailsTo(sue))[0]?.text).toMatch(/Clocks.*Save my seat.*Read the notes.*Unsubscribe/s)
})

it('drops emails that were already queued', async () => {
  const { olga, first, sue, editOne } = await invited()
  await editOne(first, { place: 'Cafe' }, tell)
  valued(await sendMessage(olga, first, { subscribers: true }))
  await queueMessageMails((await db().guestMessage.findFirstOrThrow()).id)

  valued(await decline(sue))
  expect(await newsFor(sue)).toEqual(['You’re invited'])
})

it('sends no notes after an unsubscribe', async () => {
  const { olga, first, ana } = await invited()
  valued(await decline(ana))
  valued(await setOwnSubscription(ana, 'off'))

  await endWithNotes(olga, first)
  expect(await newsFor(ana)).toEqual(['You’re invited'])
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

it('leaves this date out for a new regular', async () => {
  const { id, first, ana } = await invited()
  valued(await decline(ana))
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await runDueJobs()

  expect([await db().rsvp.count(), await db().rsvp.count({ where: { eventId: first } })]).toEqual([2, 0])
})

it('follows a change of address, and goes with a removed subscriber', async () => {
  const { olga, sue, ana } = await invited()
  valued(await decline(ana))

  const { email } = await changeAddress(ana, 'ana@new.example.org')
  valued(await removeSubscriber(olga, sue.id))
  expect(await db().invitation.findMany()).toMatchObject([{ email, announced: true, declinedAt: expect.any(Date) }])
})
