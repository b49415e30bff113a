import { expect, it } from 'vitest'
import { changeLeftOverTopic } from '#domains/board/commands-left-over'
import type { LeftOverChange } from '#domains/board/model/schema'
import { getEarlierTopics, getLeftOverTopics } from '#domains/board/queries-carry-over'
import { createSeries } from '#domains/events/series/commands'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { joins, run } from '#tests/integration/support/board'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const inDays = (days: number) => ({ startsAt: fromNow(days * day), endsAt: fromNow(days * day + hour) })

async function aModeratorOf(eventId: string, name: string): Promise<Member> {
  const member = await aMember(name)
  await db().eventModerator.create({ data: { eventId, personId: member.id } })
  return member
}

/** Last week's meeting left one topic of Olga's. Nina moderates only the next event. */
async function twoEvents() {
  const { eventId: last, olga, organizer } = await aClosedMeeting()
  await db().event.update({ where: { id: last }, data: inDays(-7) })
  const topic = await db().topic.findFirstOrThrow({ where: { title: 'Left over' } })
  const { id: next } = await anEvent(inDays(7))
  const nina = await aModeratorOf(next, 'Nina')

  const press = async (action: LeftOverChange['action'], actor = nina, eventId = next, fromTopicId = topic.id) =>
    codeOf(await changeLeftOverTopic(actor, eventId, { action, fromBoardId: last, fromTopicId }))
  const listed = async () => (await getLeftOverTopics(nina.id, next)).map(({ title }) => title)
  return { last, next, topic, olga, organizer: organizer as Member, nina, press, listed }
}

it('lets the next event’s moderator drop a topic and undo that, also with two presses at once', async () => {
  const { nina, press, listed } = await twoEvents()

  expect(await Promise.all([press('drop'), press('drop')])).toEqual(['ok', 'ok'])
  expect(await listed()).toEqual([])
  expect(await press('bring')).toBe('no-such-earlier-topic')

  expect(await Promise.all([press('undo'), press('undo')])).toEqual(['ok', 'ok'])
  expect(await listed()).toEqual(['Left over'])
  expect(await db().auditEntry.count({ where: { actorId: nina.id } })).toBe(2)
  expect(await db().participant.count({ where: { personId: nina.id } })).toBe(0)
})

it('undoes only one’s own drop, and only if it is the last', async () => {
  const { last, next, topic, olga, press, listed } = await twoEvents()
  const noor = await aModeratorOf(next, 'Noor')

  await press('drop')
  expect([await press('drop', noor), await press('undo', noor)]).toEqual(['dropped-by-another', 'dropped-by-another'])

  for (const type of ['carry-topic', 'drop-topic'] as const)
    valued(await run(olga.claim, last, { type, topicId: topic.id }))
  expect(await press('undo')).toBe('dropped-by-another')
  expect(await listed()).toEqual([])
})

it('refuses members, and moderators of an event that isn’t offered the topic', async () => {
  const { last, next, organizer, nina, press, listed } = await twoEvents()
  const aSeries = async (title: string) => valued(await createSeries(organizer, seriesInput({ title, ahead: '1' }))).id
  const [own, other] = [await aSeries('Call'), await aSeries('Papers')]
  await db().event.updateMany({ where: { id: { in: [last, next] } }, data: { seriesId: own } })
  const { id: apart } = await anEvent({ ...inDays(3), seriesId: other })
  const pat = await aModeratorOf(apart, 'Pat')

  for (const action of ['bring', 'drop', 'undo'] as const) {
    expect(await press(action, pat)).toBe('not-moderator')
    expect(await press(action, pat, apart)).toBe('no-such-earlier-topic')
  }
  expect(await listed()).toEqual(['Left over'])

  await db().event.update({ where: { id: next }, data: inDays(-8) })
  expect(await press('drop', nina)).toBe('no-such-earlier-topic')
})

it('refuses a canceled event and a closed board, and leaves a draft to organizers', async () => {
  const { next, last, organizer, press } = await twoEvents()
  expect(await press('drop', organizer, last)).toBe('board-closed')

  await db().event.update({ where: { id: next }, data: { status: 'cancelled' } })
  expect([await press('drop'), await press('bring')]).toEqual(['event-cancelled', 'event-cancelled'])

  await db().event.update({ where: { id: next }, data: { status: 'draft' } })
  expect([await press('drop'), await press('bring', organizer)]).toEqual(['no-such-board', 'ok'])
})

it('undoes a drop after the event was canceled, so that later events are offered the topic', async () => {
  const { next, topic, press } = await twoEvents()
  await press('drop')
  await db().event.update({ where: { id: next }, data: { status: 'cancelled' } })

  expect(await press('undo')).toBe('ok')
  expect(await db().topic.findFirst({ where: { id: topic.id } })).toMatchObject({ dropped: false })
})

it('brings a topic up once, without a seat or attendance, and then it can’t be dropped', async () => {
  const { next, nina, press } = await twoEvents()
  await db().event.update({ where: { id: next }, data: inDays(-0.01) })

  expect(await Promise.all([press('bring'), press('bring')])).toEqual(['ok', 'ok'])

  const participant = await db().participant.findFirstOrThrow({ where: { boardId: next } })
  expect(participant).toMatchObject({ personId: nina.id, attended: false })
  expect(await db().topic.findMany({ where: { boardId: next } })).toMatchObject([{ authorId: participant.id }])
  expect(await db().rsvp.count({ where: { eventId: next } })).toBe(0)
  expect(await press('drop')).toBe('no-such-earlier-topic')
})

it('keeps an author under the Chatham House Rule unnamed, also if they press it themselves', async () => {
  const { last, next, olga, organizer, nina, press } = await twoEvents()
  await db().event.update({ where: { id: last }, data: { chathamHouse: true } })

  expect(await getLeftOverTopics(nina.id, next)).toMatchObject([{ revealsAuthor: false }])
  expect(await getLeftOverTopics(organizer.id, next)).toMatchObject([{ revealsAuthor: true }])
  expect(await press('bring', organizer)).toBe('join-first')

  await joins(olga, next)
  expect(await press('bring', organizer)).toBe('ok')
  expect(await db().topic.findMany({ where: { boardId: next } })).toMatchObject([{ anonymous: true }])
  expect(JSON.stringify(valued(await getEarlierTopics(olga.claim, next)).carried)).not.toContain('Olga')
})

it('drops a topic that is beyond the end of a long list', async () => {
  const { topic, nina, next, press, listed } = await twoEvents()
  const others = Array.from({ length: 25 }, (_, at) => ({ ...topic, id: newId(), title: 'Other', position: -at - 1 }))
  await db().topic.createMany({ data: others })

  expect(await listed()).not.toContain('Left over')
  expect(await press('drop', nina, next)).toBe('ok')
})
