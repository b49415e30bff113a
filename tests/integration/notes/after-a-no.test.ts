import { expect, it } from 'vitest'
import { checkIn } from '#domains/events/check-in/commands'
import { getPendingNotesEmails } from '#domains/events/notes-recipients/queries'
import { getEvent } from '#domains/events/pages/queries'
import { rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { getMyUndoCancelPreview } from '#domains/events/rsvp/queries-undo-cancellation'
import { confirmNotesRequest, requestNotesByEmail } from '#domains/notes/emails/email-requests'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import {
  announce,
  decline,
  endWithNotes,
  mailsTo,
  newsFor,
  saveSeatAndCancel,
  timesIn,
} from '#tests/integration/support/invited-people'
import { tokenIn } from '#tests/integration/support/mails'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, valued } from '#tests/support/community/factories'

// A subscriber's no is a request for the event's notes.

/** Ana subscribes, and is invited to a series' first event. */
async function invited() {
  const series = await threeEvents()
  const ana = await aMember('Ana')
  valued(await setOwnSubscription(ana, 'on'))
  await announce(series.olga, series.first)

  return { ...series, ana }
}

const slugOf = async (id: string) => (await db().event.findUniqueOrThrow({ where: { id } })).slug
const notesTo = async (reader: Member) => (await newsFor(reader)).filter((news) => /^(Notes|Thanks)/.test(news ?? ''))

async function askForNotes(reader: Member, eventId: string) {
  valued(await requestNotesByEmail(await slugOf(eventId), reader))
  valued(await confirmNotesRequest(tokenIn((await mailsTo(reader))[0], 'notes-request')))
}

const ways = [
  { way: 'the invitation', sayNo: (who: Member) => decline(who), undo: (who: Member) => decline(who, 'undo') },
  { way: 'an RSVP', sayNo: saveSeatAndCancel, undo: undoCancelAsMember },
]

it.each(ways)('sends them once after a no to $way, and the editor counts that email', async ({ sayNo }) => {
  const { olga, first, ana } = await invited()
  valued(await sayNo(ana, first))
  expect(await getPendingNotesEmails(olga, first)).toMatchObject({ guests: 0, others: 1 })

  await endWithNotes(olga, first)
  await askForNotes(ana, first)
  expect(await notesTo(ana)).toEqual(['Notes'])
  expect(await getPendingNotesEmails(olga, first)).toMatchObject({ guests: 0, others: 0 })
})

it.each(ways)('removes the request when the no to $way is taken back', async ({ sayNo, undo }) => {
  const { first, ana } = await invited()
  valued(await sayNo(ana, first))
  expect(await db().notesRequest.count()).toBe(1)

  valued(await undo(ana, first))
  expect(await db().notesRequest.count()).toBe(0)
})

it('removes it when they save a seat, but keeps a request that they made themselves', async () => {
  const { olga, first, ana } = await invited()
  valued(await decline(ana))
  await askForNotes(ana, first)

  valued(await rsvpAsMember(ana, first))
  expect(await db().notesRequest.findMany()).toMatchObject([{ afterNo: false }])
  expect(await getPendingNotesEmails(olga, first)).toMatchObject({ guests: 1, others: 0 })
})

it('stores it again when a check-in by mistake is undone', async () => {
  const { olga, first, ana } = await invited()
  valued(await saveSeatAndCancel(ana, first))
  await db().event.update({ where: { id: first }, data: timesIn(0) })

  for (const came of [true, false]) {
    valued(await checkIn(olga, first, { personId: ana.id, came }))
    expect(await db().notesRequest.count()).toBe(came ? 0 : 1)
  }
})

it('still sends them after the answer has lapsed', async () => {
  const { olga, first, ana, editOne } = await invited()
  valued(await decline(ana))
  await editOne(first, { date: '2099-01-09' })

  await endWithNotes(olga, first)
  expect(await notesTo(ana)).toEqual(['Notes'])
})

it('sends none after an unsubscribe, until they ask for them', async () => {
  const { olga, first, ana } = await invited()
  valued(await decline(ana))
  valued(await setOwnSubscription(ana, 'off'))
  expect(await getPendingNotesEmails(olga, first)).toMatchObject({ others: 0 })

  await endWithNotes(olga, first)
  expect(await notesTo(ana)).toEqual([])

  await askForNotes(ana, first)
  expect(await notesTo(ana)).toEqual(['Notes'])
})

it('promises them after a cancellation only to a subscriber, on the page and in the email', async () => {
  const { first, ana } = await invited()
  const bo = await aMember('Bo')

  for (const guest of [ana, bo]) {
    valued(await saveSeatAndCancel(guest, first))
    const event = await getEvent(guest, await slugOf(first))

    expect(event && (await getMyUndoCancelPreview(guest, event))).toMatchObject({ getsNotes: guest === ana })
    expect((await mailsTo(guest))[0]?.text.includes('If we publish notes, we’ll email them to you')).toBe(guest === ana)
  }
})
