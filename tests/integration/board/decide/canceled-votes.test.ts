import { expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import { linkRsvpToParticipant } from '#domains/events/attendance/store'
import { checkIn } from '#domains/events/check-in/commands'
import { cancelRsvpAsMember, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { db } from '#lib/db/client'
import { accepted, aGuest, aTopic, run } from '#tests/integration/support/board'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, fromNow, hour, valued } from '#tests/support/community/factories'

const times = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })

/** Ana has voted days ahead, and canceled. Now the room votes. */
async function aMeeting({ byName = false } = {}) {
  const { id } = await anEvent(times(72 * hour))
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const host = { sessionId: olga.sessionId, guest: null }
  const topicId = await aTopic(host, id)

  valued(await rsvpAsMember(ana, id))
  const claim = byName ? await aGuest(id, 'A.') : { sessionId: ana.sessionId, guest: null }
  if (claim.guest) await linkRsvpToParticipant(db(), (await db().rsvp.findFirstOrThrow()).id, claim.guest)
  accepted(await run(claim, id, { type: 'vote', topicId }))
  valued(await cancelRsvpAsMember(ana, id))
  await runDueJobs()

  await db().event.update({ where: { id }, data: times(-60_000) })
  const goTo = async (phase: 'voting' | 'discussing' | 'closed') =>
    accepted(await run(host, id, { type: 'set-phase', phase }))
  await goTo('voting')

  async function votes() {
    await runDueJobs()
    return accepted(await getBoard(host, id)).topics.find((topic) => topic.id === topicId)?.votes
  }

  return { id, olga, ana, claim, host, goTo, votes }
}

type Meeting = Awaited<ReturnType<typeof aMeeting>>

it.each([false, true])('leaves out the votes of a guest who canceled, and keeps them (by name: %s)', async (byName) => {
  const { goTo, votes } = await aMeeting({ byName })
  await goTo('discussing')

  expect([await votes(), await db().vote.count()]).toEqual([0, 1])
})

const waysBack: Record<string, (meeting: Meeting) => Promise<unknown>> = {
  'undoes that': async ({ ana, id }) => valued(await undoCancelAsMember(ana, id)),
  'saves a seat again': async ({ ana, id }) => valued(await rsvpAsMember(ana, id)),
  'is checked in': async ({ olga, ana, id }) => valued(await checkIn(olga, id, { personId: ana.id, came: true })),
  'uses the board': ({ claim, id }) => aTopic(claim, id, 'Here after all'),
}

it.each(Object.keys(waysBack).flatMap((way) => ['before', 'after'].map((when) => [way, when])))(
  'counts the votes of a guest who canceled and %s %s voting ends',
  async (way = '', when) => {
    const meeting = await aMeeting()
    if (when === 'after') await meeting.goTo('discussing')
    await waysBack[way]?.(meeting)
    if (when === 'before') await meeting.goTo('discussing')

    expect(await meeting.votes()).toBe(1)
  },
)

it('keeps the order of a discussion when someone cancels during it', async () => {
  const { id, ana, goTo, votes } = await aMeeting()
  valued(await undoCancelAsMember(ana, id))
  await goTo('discussing')
  valued(await cancelRsvpAsMember(ana, id))
  await goTo('closed')

  expect(await votes()).toBe(1)
})

it('shows all votes again on a board that starts over', async () => {
  const { id, host, goTo, votes } = await aMeeting()
  await goTo('discussing')
  await db().event.update({ where: { id }, data: times(72 * hour) })
  accepted(await run(host, id, { type: 'start-over' }))

  expect(await votes()).toBe(1)
})

it('offers a left-over topic with the votes that counted', async () => {
  const { goTo } = await aMeeting()
  await goTo('closed')
  const next = await anEvent(times(72 * hour))

  expect(await readTopicsToCarryOver(db(), next.id)).toMatchObject([{ votes: 0 }])
})
