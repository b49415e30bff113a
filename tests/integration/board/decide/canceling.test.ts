import { expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { countAttendance, hasAttended, linkRsvpToParticipant } from '#domains/events/attendance/store'
import { rsvpToken } from '#domains/events/calendar/queries'
import { checkIn } from '#domains/events/check-in/commands'
import { checkInByMeetingLink, seatPathOf } from '#domains/events/meeting-links/meeting-links'
import { readNotesEmailBacklog } from '#domains/events/notes-recipients/store-pending'
import { cancelRsvpAsMember, cancelRsvpByLink, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { blockPerson } from '#domains/organize/commands-block-person'
import { db } from '#lib/db/client'
import { accepted, aGuest, aTopic, run } from '#tests/integration/support/board'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, fromNow, hour, valued } from '#tests/support/community/factories'

const minute = 60_000

/** A call with private notes that starts in ten minutes. Hana has pressed Join, and voted. */
async function aMeeting() {
  const times = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })
  const call = { mode: 'online', joinUrl: 'https://meet.example.org/room', notesHidden: true } as const
  const { id } = await anEvent({ ...call, ...times(10 * minute) })
  const [olga, hana] = [await aMember('Olga', 'organizer'), await aMember('Hana')]
  const host = { sessionId: olga.sessionId, guest: null }
  const claim = { sessionId: hana.sessionId, guest: null }
  const topicId = await aTopic(host, id)
  await aGuest(id, 'Cy')

  valued(await rsvpAsMember(hana, id))
  const rsvp = await db().rsvp.findFirstOrThrow({ include: { event: true, person: true } })
  valued(await checkInByMeetingLink(seatPathOf(rsvp).replace('/seat/', '')))
  accepted(await run(claim, id, { type: 'vote', topicId }))

  const startIn = (ms: number) => db().event.update({ where: { id }, data: times(ms) })

  /** Holds the meeting, and returns what it means for Hana. */
  async function outcome() {
    await runDueJobs()
    await startIn(-minute)
    accepted(await run(host, id, { type: 'set-phase', phase: 'closed' }))

    const { notesWithheld, me } = accepted(await getBoard(claim, id))
    return {
      count: await countAttendance(db(), id),
      came: await hasAttended(db(), rsvp.id),
      readsNotes: !notesWithheld,
      isAskedToRate: me?.tookPart === true,
    }
  }

  return { id, olga, hana, claim, rsvp, startIn, outcome }
}

type Meeting = Awaited<ReturnType<typeof aMeeting>>

const absent = { count: 2, came: false, readsNotes: false, isAskedToRate: false }
const present = { count: 3, came: true, readsNotes: true, isAskedToRate: true }

const waysToCancel: Record<string, (meeting: Meeting) => Promise<unknown>> = {
  'as a member': async ({ hana, id }) => valued(await cancelRsvpAsMember(hana, id)),
  'by the link': async ({ rsvp }) => valued(await cancelRsvpByLink(rsvpToken(rsvp))),
  'by being blocked': async ({ olga, hana }) => valued(await blockPerson(olga, hana.id)),
  'after a delay': async ({ hana, id, startIn }) => {
    await startIn(55 * minute)
    valued(await cancelRsvpAsMember(hana, id))
  },
}

it.each(Object.keys(waysToCancel))('canceling before the start takes back taking part: %s', async (way) => {
  const meeting = await aMeeting()
  await waysToCancel[way]?.(meeting)

  expect(await meeting.outcome()).toEqual(absent)
  expect(await readNotesEmailBacklog(meeting.id)).toMatchObject({ guests: 0 })
})

it('takes back nothing after the start', async () => {
  const { id, hana, startIn, outcome } = await aMeeting()
  await startIn(-minute)
  valued(await cancelRsvpAsMember(hana, id))

  expect(await outcome()).toEqual(present)
})

it('gives back only the seat with Undo', async () => {
  const { id, hana, outcome } = await aMeeting()
  valued(await cancelRsvpAsMember(hana, id))
  valued(await undoCancelAsMember(hana, id))

  expect(await outcome()).toEqual(absent)
})

it.each(['before', 'after'])('counts someone who uses the board again %s the worker has caught up', async (when) => {
  const { id, hana, claim, outcome } = await aMeeting()
  valued(await cancelRsvpAsMember(hana, id))
  if (when === 'after') await runDueJobs()
  await aTopic(claim, id, 'Here after all')

  // Without their seat, they are an onlooker.
  expect(await outcome()).toEqual({ ...present, readsNotes: false })
})

it('counts someone who is checked in after all', async () => {
  const { id, olga, hana, outcome } = await aMeeting()
  valued(await cancelRsvpAsMember(hana, id))
  valued(await checkIn(olga, id, { personId: hana.id, came: true }))

  expect(await outcome()).toMatchObject({ came: true, readsNotes: true, isAskedToRate: true })
})

it('also takes back what they did under only a name, in a browser with their link', async () => {
  const { id, hana, rsvp, outcome } = await aMeeting()
  const { guest } = await aGuest(id, 'H.')
  await linkRsvpToParticipant(db(), rsvp.id, guest ?? '')
  valued(await cancelRsvpAsMember(hana, id))

  expect(await outcome()).toEqual(absent)
})

it('ends their role as acting moderator, who reads the notes', async () => {
  const { id, hana, claim, startIn, outcome } = await aMeeting()
  await startIn(-10 * minute)
  accepted(await run(claim, id, { type: 'take-over' }))
  await startIn(20 * minute)
  valued(await cancelRsvpAsMember(hana, id))

  expect(await outcome()).toEqual(absent)
})
