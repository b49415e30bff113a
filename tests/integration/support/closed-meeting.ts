import { expect } from 'vitest'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aBoard, aMember, run } from '#tests/integration/support/board'
import { reused } from '#tests/integration/support/reused'
import { fromNow, hour } from '#tests/support/community/factories'

type Signed = Awaited<ReturnType<typeof aMember>>

/** The actor for a signed-in person. */
export const actorOf = ({ personId, claim }: Signed, role: 'member' | 'organizer'): Actor => ({
  kind: 'member',
  id: personId,
  name: 'Ana',
  email: 'ana@example.org',
  role,
  timeZone: null,
  sessionId: claim.sessionId ?? '',
})

/** A past event with its board, an organizer, a moderator and a member. */
export async function aMeeting() {
  const eventId = await aBoard()
  const olga = await aMember('Olga', 'organizer')
  const mo = await aMember('Mo')
  await db().eventModerator.create({ data: { eventId, personId: mo.personId } })
  const { slug } = await db().event.update({
    where: { id: eventId },
    data: { startsAt: new Date('2026-01-01T18:00:00Z'), endsAt: new Date('2026-01-01T19:00:00Z') },
  })
  const [organizer, moderator] = [actorOf(olga, 'organizer'), actorOf(mo, 'member')]
  return { eventId, slug, olga, organizer, moderator, member: actorOf(await aMember('Mia'), 'member') }
}

/** The same, but it ended only hours ago, so that its open board still takes changes from guests. */
export async function aRecentMeeting() {
  const meeting = await aMeeting()
  await db().event.update({
    where: { id: meeting.eventId },
    data: { startsAt: fromNow(-13 * hour), endsAt: fromNow(-12 * hour) },
  })
  return meeting
}

/** The event of `aMeeting` with a closed board and a note under its discussed topic. */
export const aClosedMeeting = reused(async () => {
  const meeting = await aMeeting()
  const { eventId, olga } = meeting
  const topic = await run(olga.claim, eventId, { type: 'propose', title: '# Clocks', details: '' })
  const topicId = (await db().topic.findFirstOrThrow({ where: { boardId: eventId } })).id
  expect(topic.ok).toBe(true)
  await run(olga.claim, eventId, { type: 'propose', title: 'Left over', details: '' })
  await run(olga.claim, eventId, { type: 'set-phase', phase: 'voting' })
  await run(olga.claim, eventId, { type: 'vote', topicId })
  await run(olga.claim, eventId, { type: 'set-phase', phase: 'discussing' })
  await run(olga.claim, eventId, { type: 'start-topic', topicId })
  await run(olga.claim, eventId, { type: 'add-line', topicId, kind: 'note', text: 'They <b>drift</b>' })
  await run(olga.claim, eventId, { type: 'set-phase', phase: 'closed' })
  return meeting
})
