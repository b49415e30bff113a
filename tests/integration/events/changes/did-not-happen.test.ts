import { expect, it } from 'vitest'
import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import { previewDeleteOrUnpublish } from '#domains/events/changes/queries'
import { editEvent, publishEvent, unpublishEvent } from '#domains/events/edit/commands'
import { listPastEventsOfGuest } from '#domains/events/guests/store'
import { getEvent } from '#domains/events/pages/queries'
import { updateOrganizerCalendars } from '#domains/events/reminders/commands-organizers'
import { getTurnout } from '#domains/notes/feedback/turnout'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, aGuest, aTopic } from '#tests/integration/support/board'
import { queued } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'

const minute = 60_000
const justOver = () => ({ startsAt: fromNow(-40 * minute), endsAt: fromNow(-10 * minute) })

/** An event that has just ended, with a seat, a waitlist and a moderator. */
async function aPastEvent() {
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  const id = await aBoard()
  const event = await db().event.update({ where: { id }, data: { ...justOver(), capacity: 5 } })
  await db().rsvp.create({
    data: { id: newId(), eventId: id, personId: ana.id, status: 'going', queuedAt: new Date() },
  })
  await db().rsvp.create({
    data: { id: newId(), eventId: id, personId: bo.id, status: 'waitlisted', queuedAt: new Date() },
  })
  await db().eventModerator.create({ data: { eventId: id, personId: bo.id } })
  return { olga, ana, event }
}

async function takePartOnBoard(boardId: string, ...names: string[]) {
  for (const name of names) await aGuest(boardId, name)
  await db().participant.updateMany({ where: { boardId }, data: { attended: true } })
}

it('leaves the site and all counts despite RSVPs, comes back with Publish, and emails no one', async () => {
  const { olga, ana, event } = await aPastEvent()
  const { id: eventId, title, startsAt, endsAt } = event
  await db().organizerInvite.create({
    data: {
      eventId,
      personId: olga.id,
      sequence: 0,
      eventSequence: 0,
      uid: 'organizer@example.org',
      title,
      startsAt,
      endsAt,
    },
  })
  const counts = async () => [(await getTurnout(olga, 1)).events.length, (await listPastEventsOfGuest(ana.id)).length]
  expect(valued(await previewDeleteOrUnpublish(olga, event)).didNotHappen).toBe(true)

  valued(await unpublishEvent(olga, event.id))
  await updateOrganizerCalendars()
  expect(await getEvent(visitor, event.slug)).toBeNull()
  expect(await counts()).toEqual([0, 0])

  valued(await publishEvent(olga, event.id))
  await runDueJobs()
  expect(await getEvent(visitor, event.slug)).toMatchObject({ going: 1, waiting: 1 })
  expect(await counts()).toEqual([1, 1])
  expect(await queued()).toEqual([])
})

it('works if one person waited on the board', async () => {
  const { olga, event } = await aPastEvent()
  await takePartOnBoard(event.id, 'Cy')

  expect(codeOf(await unpublishEvent(olga, event.id))).toBe('ok')
})

it.each([
  ['a guest was checked in', () => db().rsvp.updateMany({ where: { status: 'going' }, data: { cameAt: new Date() } })],
  ['two people were on the board', (id: string) => takePartOnBoard(id, 'Cy', 'Di')],
  [
    'its notes are published',
    (eventId: string) => db().notes.create({ data: { eventId, markdown: '', tree: {}, status: 'published' } }),
  ],
])('is refused if %s', async (_, happen) => {
  const { olga, event } = await aPastEvent()
  await happen(event.id)

  expect(await unpublishEvent(olga, event.id)).toMatchObject({
    failure: { code: 'people-come', message: expect.stringContaining('so it stays on the site') },
  })
})

it('can’t be moved to the future, where its guests would have seats without knowing', async () => {
  const { olga, event } = await aPastEvent()
  valued(await unpublishEvent(olga, event.id))

  expect(await editEvent(olga, event.id, undefined, { date: '2099-01-08' })).toMatchObject({
    failure: { message: expect.stringContaining('Copy it for another day') },
  })
})

it('gives back the topics that were carried over to it', async () => {
  const { olga, event } = await aPastEvent()
  const earlier = await aBoard()
  const carriedTopicId = await aTopic(await aGuest(earlier), earlier)
  await db().event.update({ where: { id: earlier }, data: { startsAt: fromNow(-8 * day), endsAt: fromNow(-7 * day) } })
  await db().board.update({ where: { id: earlier }, data: { stage: 'closed', closedAt: fromNow(-7 * day) } })
  await aTopic(await aGuest(event.id), event.id)
  await db().topic.updateMany({ where: { boardId: event.id }, data: { carriedBoardId: earlier, carriedTopicId } })
  await db().participant.updateMany({ data: { attended: false } })
  const next = await anEvent()
  expect(await readTopicsToCarryOver(db(), next.id)).toEqual([])

  valued(await unpublishEvent(olga, event.id))

  expect(await readTopicsToCarryOver(db(), next.id)).toMatchObject([{ topicId: carriedTopicId }])
})
