import { expect, it } from 'vitest'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { answerStillMeeting } from '#domains/events/breaks/commands-quiet'
import { cancelEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { addDays } from '#domains/events/recurrence/rules-event-dates'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { editSeries, publishSeriesDrafts, skipSeriesDate } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { endSeries } from '#domains/events/series/commands-end'
import { publishNotes, startNotes } from '#domains/notes/editing/commands'
import { chatFormats } from '#domains/site/webhooks/view'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { enqueueJob } from '#lib/jobs/queue'
import { jobs } from '#tests/integration/support/mails'
import { aWebhook, aWeeklySeries } from '#tests/integration/support/webhooks'
import { aMember, anEvent, day, fromNow, hour, valued } from '#tests/support/community/factories'

const lastMonth = () => ({ startsAt: fromNow(-20 * day), endsAt: fromNow(-20 * day + hour) })

/** A series of four dates, whose creation a chat and a program have already heard of. */
async function scene(fields: object = {}) {
  const olga = await aMember('Olga', 'organizer')
  const chat = await aWebhook('slack')
  const program = await aWebhook('standard')
  const series = await aWeeklySeries(olga, fields)
  await chat.news()
  await program.news()

  const edit = async (change: object) => {
    const { revision } = await db().series.findUniqueOrThrow({ where: { id: series.id } })
    valued(await editSeries(olga, series.id, revision, { ...series.input, ...change }))
  }
  return { olga, chat, program, edit, ...series }
}

it.each(chatFormats)('tells the format %s of each new series once, and a program of every date', async (format) => {
  const olga = await aMember('Olga', 'organizer')
  const chat = await aWebhook(format)
  const program = await aWebhook('standard')
  const tea = await aWeeklySeries(olga)
  const coffee = await aWeeklySeries(olga, { title: '☕ 東京', weekday: 'MO', ahead: 2 })

  expect(await chat.news()).toEqual([
    ['New dates: Tea #1', expect.stringMatching(/^Thursday/), 'Room 1', '3 more dates follow.', tea.firstUrl],
    ['New dates: ☕ 東京', expect.stringMatching(/^Monday/), 'Room 1', '1 more date follows.', coffee.firstUrl],
  ])
  expect(await program.news()).toEqual(
    Array(6).fill([expect.stringMatching(/^New event: /), expect.any(String), expect.stringMatching(/^http/)]),
  )
})

it('tells a chat once of a new room, also if the same edit adds dates', async () => {
  const { chat, program, edit, firstUrl } = await scene()
  const onlyNewEvents = await aWebhook('slack', ['event.published'])
  await edit({ place: 'Room 2', ahead: 6 })

  expect(await chat.news()).toEqual([
    ['Updated: Tea #1', expect.any(String), 'Room 2', '3 later dates changed too.', firstUrl],
  ])
  expect(await onlyNewEvents.headlines()).toEqual(['New dates: Tea #5'])
  expect(await program.news()).toHaveLength(6)
})

it('tells a chat of each of two edits that wait for the worker, and nothing of one that guests wouldn’t notice', async () => {
  const { chat, edit } = await scene()
  await edit({ startTime: '17:00' })
  await edit({ startTime: '17:00', title: 'Chai #1' })
  await edit({ startTime: '17:00', title: 'Chai #1', capacity: 30 })

  expect(await chat.headlines()).toEqual(['Updated: Chai #1', 'Updated: Chai #1'])
})

it('tells a chat of a date that moves, and not of those that get its number', async () => {
  const { olga, chat, program, dates } = await scene()
  valued(await editEvent(olga, dates[0].id, undefined, { date: addDays(dates[0].date, 15) }))

  expect(await chat.news()).toEqual([
    ['Updated: Tea #3', expect.stringMatching(/^Friday/), 'Room 1', expect.any(String)],
  ])
  expect(await program.news()).toHaveLength(3)
})

it('tells a chat once when the drafts of a series are published', async () => {
  const { olga, chat, id } = await scene({ publishes: false })
  expect(await db().webhookDelivery.count()).toBe(0)

  valued(await publishSeriesDrafts(olga, id))
  expect(await chat.headlines()).toEqual(['New dates: Tea #1'])
})

it('tells a chat of one canceled date, and once of the end of a series', async () => {
  const { olga, chat, program, id, dates } = await scene()
  valued(await cancelEvent(olga, dates[0].id, 'Snow'))
  valued(await endSeries(olga, id, { reason: 'Thank you all' }))

  expect(await chat.news()).toEqual([
    ['Canceled: Tea #1', expect.any(String), expect.any(String)],
    ['Canceled: Tea #2', expect.any(String), '2 later dates are canceled too.', expect.any(String)],
  ])
  expect(await program.news()).toHaveLength(4)
})

it.each([0, 1])('tells a chat once of a break with %i RSVPs, and once of its end', async (rsvps) => {
  const { olga, chat, program, id, dates } = await scene()
  if (rsvps) valued(await rsvpAsMember(await aMember('Ana'), dates[0].id))
  valued(await takeSeriesBreak(olga, id, {}))

  expect(await chat.news()).toEqual([
    [
      'Taking a break: Tea',
      expect.stringMatching(/^This series has no dates from \w+ \d+ on\.$/),
      `${env().siteUrl}/events`,
    ],
  ])
  expect(await program.news()).toHaveLength(rsvps)

  valued(await resumeSeries(olga, id))
  expect(await chat.headlines()).toEqual([`New dates: Tea #${1 + rsvps}`])
})

it('tells a chat of a skipped date only if it was invited to it', async () => {
  const { olga, chat, id, dates } = await scene()
  await db().event.update({ where: { id: dates[0].id }, data: { inviteWebhookAt: new Date() } })

  valued(await skipSeriesDate(olga, id, dates.at(-1)?.seriesDate ?? ''))
  expect(await chat.headlines()).not.toContainEqual(expect.stringMatching(/^Canceled/))

  valued(await skipSeriesDate(olga, id, dates[0].seriesDate ?? ''))
  expect(await chat.news()).toEqual([
    ['Canceled: Tea #1', expect.stringMatching(/^Thursday/), `${env().siteUrl}/events`],
  ])
})

it('tells a chat of the new dates of a quiet series that carries on', async () => {
  const { olga, chat, id } = await scene()
  await db().event.deleteMany()
  await db().series.updateMany({ data: { quietSince: new Date() } })
  valued(await answerStillMeeting(olga, id, 'carry-on'))

  expect(await chat.headlines()).toEqual(['New dates: Tea #1'])
})

it('tells only programs of a date that a series adds by itself, and of new numbers', async () => {
  const { olga, chat, program, id, dates } = await scene()
  await db().series.updateMany({ data: { ahead: 5 } })
  await createMissingEventsOfAllSeries()
  expect(await program.headlines()).toEqual(['New event: Tea #5'])

  valued(await skipSeriesDate(olga, id, dates[0].date))
  expect((await program.headlines()).sort()).toEqual([
    'New event: Tea #5',
    ...[1, 2, 3, 4].map((number) => `Updated: Tea #${number}`),
  ])
  expect(await chat.news()).toEqual([])
})

it('tells a chat nothing of a past event, except that its notes are up', async () => {
  const olga = await aMember('Olga', 'organizer')
  const chat = await aWebhook('text', ['event.published', 'rsvp.changed', 'notes.published'])
  const program = await aWebhook('standard', ['event.published', 'rsvp.changed'])
  const past = await anEvent({ title: 'Old', status: 'draft', ...lastMonth() })
  const next = await anEvent({ title: 'Next', status: 'draft' })
  for (const { id } of [past, next]) valued(await publishEvent(olga, id))
  await db().rsvp.create({
    data: { id: past.id, eventId: past.id, personId: olga.id, status: 'going', queuedAt: new Date() },
  })
  valued(await rsvpAsMember(olga, next.id))
  valued(await startNotes(olga, past.id))
  valued(await publishNotes(olga, past.id, { markdown: 'Tea.', revision: 0 }))

  expect(await chat.headlines()).toEqual(['New event: Next', 'Someone has a seat: Next', 'The notes are up: Old'])
  expect(await program.news()).toHaveLength(4)
})

it('says nothing that is no longer true when the worker gets to it', async () => {
  const olga = await aMember('Olga', 'organizer')
  const chat = await aWebhook('slack')
  const { id } = await anEvent({ title: 'Tea', status: 'draft' })
  valued(await publishEvent(olga, id))
  valued(await cancelEvent(olga, id, 'Snow'))

  expect(await chat.headlines()).toEqual(['Canceled: Tea'])
})

it('still tells chats and programs what release 0.9.0 queued', async () => {
  const webhooks = [await aWebhook('teams'), await aWebhook('standard')]
  const { id } = await anEvent({ title: 'Tea' })
  const fact = { subjectId: id, status: 'published', at: new Date().toISOString() }
  await enqueueJob(db(), 'tell-webhooks', { ...fact, kind: 'event.published', detail: false, messageId: 'msg_1' })
  await enqueueJob(db(), 'tell-webhooks', { ...fact, kind: 'event.changed', messageId: 'msg_2' })

  for (const webhook of webhooks) expect(await webhook.headlines()).toEqual(['New event: Tea', 'Updated: Tea'])
})

it('writes no job for chats if there are none', async () => {
  await aWebhook('standard')
  await aWeeklySeries(await aMember('Olga', 'organizer'))

  expect(await jobs()).not.toContain('tell-chats')
})
