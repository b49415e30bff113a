import { describe, expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { cancelEvent, editEvent } from '#domains/events/edit/commands'
import { findNextPublishedEvent } from '#domains/events/feedback/store'
import { getAnnouncementState } from '#domains/events/invitations/queries'
import { getEventsPage, getUpcomingEvents } from '#domains/events/lists/queries'
import { getEvent, getMyRsvps, getNextEvent } from '#domains/events/pages/queries'
import { listSeries } from '#domains/events/recurrence/store'
import { requestRsvp, rsvpAsMember } from '#domains/events/rsvp/commands'
import { createSeries } from '#domains/events/series/commands'
import { getSeriesForOrganizer } from '#domains/events/series/queries'
import { startNotes } from '#domains/notes/editing/commands'
import { getTurnout } from '#domains/notes/feedback/turnout'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aGuest, aMember, aTopic, codeOf, run } from '#tests/integration/support/board'
import { actorOf } from '#tests/integration/support/closed-meeting'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { anEvent, aMember as aSignedIn, day, fromNow, hour } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const thisHour = () => ({ startsAt: fromNow(-hour / 2), endsAt: fromNow(hour / 2) })

/** An event that is running, one tomorrow, and an organizer. */
async function twoEvents() {
  const running = await anEvent(thisHour())
  const later = await anEvent({ startsAt: fromNow(day), endsAt: fromNow(day + hour) })
  const olga = await aMember('Olga', 'organizer')
  const close = async (id = running.id) => accepted(await run(olga.claim, id, { type: 'set-phase', phase: 'closed' }))
  return { running, later, olga, organizer: actorOf(olga, 'organizer'), close }
}

const idsOf = (events: readonly { id: string }[]) => events.map(({ id }) => id)
const rowOf = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const mailKinds = async () => (await db().outgoingMail.findMany()).map(({ kind }) => kind)
const nextWeek = {
  date: fromNow(7 * day)
    .toISOString()
    .slice(0, 10),
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
}
const wish = { name: 'Cy', email: 'cy@example.org' }

describe('closing the board during the event', () => {
  it('makes the event past, until that is undone', async () => {
    const { running, later, olga, organizer, close } = await twoEvents()
    await close()
    expect((await getNextEvent(visitor))?.id).toBe(later.id)
    expect(idsOf(await getUpcomingEvents(5))).toEqual([later.id])
    expect(idsOf((await getEventsPage(visitor, 'upcoming', 1)).events)).toEqual([later.id])
    expect(idsOf((await getEventsPage(visitor, 'past', 1)).events)).toEqual([running.id])
    expect((await getTurnout(organizer, 1)).events).toMatchObject([{ event: { id: running.id } }])
    const { closedAt } = await db().board.findFirstOrThrow()
    expect(await getEvent(visitor, running.slug)).toMatchObject({ overAt: closedAt?.toISOString() })
    accepted(await run(olga.claim, running.id, { type: 'undo', actId: (await db().boardAct.findFirstOrThrow()).id }))
    expect((await getNextEvent(visitor))?.id).toBe(running.id)
  })

  it('ends RSVPs, invitations and canceling', async () => {
    const { running, organizer, close } = await twoEvents()
    const ana = await aSignedIn('Ana')
    accepted(await rsvpAsMember(ana, running.id))
    await close()
    expect(codeOf(await requestRsvp(running.slug, wish))).toBe('event-over')
    expect(codeOf(await cancelEvent(organizer, running.id, 'Rain'))).toBe('event-over')
    expect(await getAnnouncementState(organizer, await rowOf(running.id))).toMatchObject({ state: 'closed' })
    expect(await getMyRsvps(ana)).toEqual([])
  })

  it('leaves it out of the upcoming dates of its series', async () => {
    const { organizer, close } = await twoEvents()
    const { id } = accepted(await createSeries(organizer, seriesInput()))
    const [first, ...rest] = await db().event.findMany({ where: { seriesId: id }, orderBy: { startsAt: 'asc' } })
    await db().event.updateMany({ where: { seriesId: id }, data: { status: 'published' } })
    await db().event.update({ where: { id: first?.id ?? '' }, data: thisHour() })
    await close(first?.id ?? '')
    expect(await listSeries()).toMatchObject([{ next: rest[0]?.startsAt, upcoming: 2 }])
    expect(accepted(await getSeriesForOrganizer(organizer, id)).dates.map(({ event }) => event?.id)).toEqual(
      idsOf(rest),
    )
  })

  it('sends notes that were published meanwhile, and waits again if the board is reopened first', async () => {
    const { running, olga, organizer, close } = await twoEvents()
    accepted(await rsvpAsMember(await aSignedIn('Ana'), running.id))
    accepted(await startNotes(organizer, running.id))
    await close()
    accepted(await publishAndSendNow(organizer, running.id, { markdown: '## Tea', revision: 0 }))
    accepted(await run(olga.claim, running.id, { type: 'reopen' }))
    await runDueJobs()
    expect(await mailKinds()).not.toContain('event-thanks')
    await close()
    await runDueJobs()
    expect(await mailKinds()).toContain('event-thanks')
  })

  it('no longer ends an event that is then moved to a later day, where no one has come yet', async () => {
    const { running, organizer, close } = await twoEvents()
    accepted(await rsvpAsMember(await aSignedIn('Ana'), running.id))
    const cy = await aGuest(running.id, 'Cy')
    await close()
    accepted(await run(cy, running.id, { type: 'rate', value: 1 }))
    accepted(await editEvent(organizer, running.id, running.revision, nextWeek))
    expect((await rowOf(running.id)).overAt).toEqual(new Date(`${nextWeek.date}T19:00Z`))
    expect(await mailKinds()).toContain('event-changed')
    await runDueJobs()
    expect(await db().participant.findFirst({ where: { name: 'Cy' } })).toMatchObject({ attended: false, rating: null })
    expect(await db().rsvp.findMany()).toMatchObject([{ status: 'going', cameAt: null }])
  })
})

describe.each(
  Object.entries({
    async 'a guest was checked in'(eventId: string) {
      accepted(await rsvpAsMember(await aSignedIn('Ana'), eventId))
      await db().rsvp.updateMany({ data: { cameAt: new Date() } })
    },
    async 'a walk-in was added'(eventId: string) {
      await db().walkIn.create({ data: { id: newId(), eventId, name: 'Ben', cameAt: new Date() } })
    },
    async 'a topic was discussed'(eventId: string) {
      const id = await aTopic(await aGuest(eventId), eventId)
      await db().topic.updateMany({ where: { id }, data: { status: 'discussed' } })
    },
  }),
)('an event at which %s', (_, meet) => {
  it.each(['its board was closed early', 'its time has passed'])('stays in the past once %s', async (how) => {
    const { running, organizer, close } = await twoEvents()
    await meet(running.id)
    const yesterday = { startsAt: fromNow(-day), endsAt: fromNow(hour - day) }
    await (how === 'its time has passed' ? db().event.update({ where: { id: running.id }, data: yesterday }) : close())
    const before = await rowOf(running.id)

    expect(await editEvent(organizer, running.id, undefined, nextWeek)).toMatchObject({
      failure: { fields: { date: [expect.stringContaining('Copy event')] } },
    })
    expect(await rowOf(running.id)).toEqual(before)
  })

  it('can be postponed until it is over, and its check-ins then start again', async () => {
    const { running, organizer } = await twoEvents()
    await meet(running.id)

    accepted(await editEvent(organizer, running.id, undefined, nextWeek))

    expect(await db().rsvp.count({ where: { cameAt: { not: null } } })).toBe(0)
    expect(await db().walkIn.count()).toBe(0)
  })
})

it('ends nothing by closing a board before the start, or after the end', async () => {
  const { later, close } = await twoEvents()
  const past = await anEvent({ startsAt: fromNow(-day), endsAt: fromNow(hour - day) })
  for (const { id, endsAt } of [later, past]) {
    await close(id)
    expect((await rowOf(id)).overAt).toEqual(endsAt)
  }
  expect((await findNextPublishedEvent(db(), null))?.id).toBe(later.id)
  expect(codeOf(await requestRsvp(later.slug, wish))).toBe('accepted')
})

describe('reopening a board', () => {
  it('works for an organizer who never joined, and leaves hidden what was hidden since', async () => {
    const { running, olga, close } = await twoEvents()
    const topicId = await aTopic(await aGuest(running.id), running.id)
    accepted(await run(olga.claim, running.id, { type: 'set-phase', phase: 'discussing' }))
    accepted(await run(olga.claim, running.id, { type: 'start-topic', topicId }))
    await close()
    accepted(await run(olga.claim, running.id, { type: 'hide', what: 'topic', targetId: topicId }))
    const { claim } = await aMember('Otto', 'organizer')
    accepted(await run(claim, running.id, { type: 'reopen' }))
    const board = accepted(await getBoard(claim, running.id))
    expect(board).toMatchObject({ phase: 'discussing', closedAt: null, me: null, topics: [{ hidden: true }] })
    expect((await rowOf(running.id)).overAt).toEqual(new Date(+running.endsAt + hour))
    expect(codeOf(await run(claim, running.id, { type: 'reopen' }))).toBe('not-closed')
  })

  it('collects topics again if the event is still to come', async () => {
    const { later, olga, close } = await twoEvents()
    await close(later.id)
    accepted(await run(olga.claim, later.id, { type: 'reopen' }))
    expect(accepted(await getBoard(olga.claim, later.id))).toMatchObject({ stage: 'before', proposing: true })
  })

  it('also works by undo, which joins the organizer', async () => {
    const { later, close } = await twoEvents()
    await close(later.id)
    const actId = (await db().boardAct.findFirstOrThrow()).id
    accepted(await run((await aMember('Otto', 'organizer')).claim, later.id, { type: 'undo', actId }))
    expect(await db().board.findFirstOrThrow()).toMatchObject({ stage: 'before' })
  })

  it('is not for an acting moderator', async () => {
    const { running, close } = await twoEvents()
    const guest = await aGuest(running.id)
    await close()
    await db().board.updateMany({ data: { deputyId: guest.guest, deputyAt: new Date(), version: { increment: 1 } } })
    expect(codeOf(await run(guest, running.id, { type: 'reopen' }))).toBe('not-for-deputies')
  })
})
