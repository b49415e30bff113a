import { expect, it } from 'vitest'
import { lockEarlierTopics } from '#domains/board/store/carry-over'
import { takeSeriesBreak } from '#domains/events/breaks/commands'
import { countMessageRecipients } from '#domains/events/messages/store'
import { createSeries } from '#domains/events/series/commands'
import { getActionsForBoard, getOpenActions, setActionDone } from '#domains/notes/action-items/action-items'
import { publishNotes, startNotes } from '#domains/notes/editing/commands'
import { inviteToNextEvent } from '#domains/notes/emails/mail-blocks'
import { getCarryOversAndLastHighlights } from '#domains/notes/highlights/queries-from-earlier-events'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const inDays = (days: number) => ({ startsAt: fromNow(days * day), endsAt: fromNow(days * day + hour) })

/** A series whose last date left a topic, an open action and published notes. */
async function aSeriesThatMet() {
  const olive = await aMember('Olive', 'organizer')
  async function aSeries(title: string, days: number) {
    const { id: seriesId } = valued(await createSeries(olive, seriesInput({ title, ahead: '1' })))
    const { id } = await db().event.findFirstOrThrow({ where: { seriesId } })
    return { ...(await db().event.update({ where: { id }, data: inDays(days) })), seriesId }
  }

  const call = await aSeries('Call', 9)
  const { eventId } = await aClosedMeeting()
  const last = await db().event.update({ where: { id: eventId }, data: { ...inDays(-7), seriesId: call.seriesId } })
  await db().rsvp.create({ data: { id: newId(), eventId, personId: olive.id, status: 'going', queuedAt: new Date() } })
  valued(await startNotes(olive, eventId))
  valued(await publishNotes(olive, eventId, { markdown: '- [ ] Write up', revision: 0 }))

  return { olive, aSeries, call, last }
}

/** Where an event shows or uses something of an earlier one. */
async function inheritedBy({ id, startsAt }: Event): Promise<string[]> {
  const page = await getCarryOversAndLastHighlights(id)
  const email = await readTopicTeaser({ id })
  const topic = await db().topic.findFirstOrThrow({ where: { title: 'Left over' } })
  const [source] = (await lockEarlierTopics(db(), id, [{ boardId: topic.boardId, topicId: topic.id }])).values()

  const found = {
    topics: page.waiting.length,
    lastTime: page.lastTime,
    email: email.topics.length + email.lastTime.length,
    bringUp: source?.stays,
    actions: (await getActionsForBoard({ id, startsAt: startsAt.toISOString() })).length,
    audience: await countMessageRecipients(db(), id, ['last']),
  }
  return Object.entries(found).flatMap(([name, value]) => (value ? name : []))
}

const everything = ['topics', 'lastTime', 'email', 'bringUp', 'actions', 'audience']

it('shares everything of the only series with a single event, and nothing once there are two', async () => {
  const { olive, aSeries, call } = await aSeriesThatMet()
  const talk = await anEvent(inDays(3))
  expect(await inheritedBy(talk)).toEqual(everything)

  const papers = await aSeries('Papers', 5)

  expect(await inheritedBy(call)).toEqual(everything)
  expect(await inheritedBy(papers)).toEqual([])
  expect(await inheritedBy(talk)).toEqual([])
  expect(await getOpenActions(olive)).toHaveLength(1)
})

it('keeps a series apart during its break, and shares it once it has ended', async () => {
  const { olive, aSeries, call } = await aSeriesThatMet()
  const papers = await aSeries('Papers', 5)
  await aSeries('Lunch', 6)

  valued(await takeSeriesBreak(olive, call.seriesId, {}))
  expect(await inheritedBy(papers)).toEqual([])

  await db().series.update({ where: { id: call.seriesId }, data: { rule: 'FREQ=WEEKLY;BYDAY=TU;UNTIL=20200107' } })
  expect(await inheritedBy(papers)).toEqual(everything)
})

it('shares a single event with both series', async () => {
  const { aSeries, call, last } = await aSeriesThatMet()
  const papers = await aSeries('Papers', 5)
  await db().event.update({ where: { id: last.id }, data: { seriesId: null } })

  for (const event of [call, papers]) expect(await inheritedBy(event)).toEqual(everything)
})

it('lets a moderator check off no action of the other series', async () => {
  const { aSeries, call, last } = await aSeriesThatMet()
  const mo = await aMember('Mo')
  async function checkOffAsModeratorOf({ id }: Event) {
    await db().eventModerator.create({ data: { eventId: id, personId: mo.id } })
    return codeOf(await setActionDone(mo, { eventId: last.id, text: 'Write up', done: true }))
  }

  expect(await checkOffAsModeratorOf(await aSeries('Papers', 5))).toBe('not-your-notes')
  expect(await checkOffAsModeratorOf(call)).toBe('ok')
})

it('says “We meet again” of the series’ own date, and names any other event', async () => {
  const { olive, aSeries, call, last } = await aSeriesThatMet()
  await aSeries('Papers', 5)
  const offer = async () => JSON.stringify(await inviteToNextEvent(last, 'h12'))
  expect(await offer()).toMatch(new RegExp(`We meet again on .*/events/${call.slug}`))

  valued(await takeSeriesBreak(olive, call.seriesId, {}))
  expect(await offer()).toContain('Next up: Papers, on ')
})
