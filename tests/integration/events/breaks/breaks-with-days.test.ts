import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { getIsOnBreak, previewBreakWithDays, previewResume } from '#domains/events/breaks/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { getEditableSeries, previewSeriesEdit } from '#domains/events/series/queries'
import { importFile } from '#domains/import/run/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { exported } from '#tests/integration/support/community'
import { numberedDates, threeEvents } from '#tests/integration/support/three-events'
import { aWebhook } from '#tests/integration/support/webhooks'
import { aMember, day, fromNow, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { resetDatabase } from '#tests/support/database/database'

const spring = { from: '2099-02-12', backOn: '2099-06-11' }

it('leaves out the dates in between, as its preview says, and counts on after them', async () => {
  const { olga, id } = await threeEvents()
  const chat = await aWebhook('slack')
  await chat.news()

  expect(valued(await previewBreakWithDays(olga, id, spring))).toMatchObject({
    skipped: ['February 12', 'March 12', 'April 9', 'May 14'],
    canceled: [],
    staying: ['January 8'],
    firstAfter: 'Thursday, June 11, 2099',
  })
  valued(await takeSeriesBreak(olga, id, spring))

  expect(await numberedDates()).toEqual(['#07 01-08', '#08 06-11', '#09 07-09'])
  expect(await getIsOnBreak()).toBe(false)
  expect(valued(await getEditableSeries(olga, id))).toMatchObject({ activity: 'running', break: spring })
  expect(await chat.news()).toEqual([
    ['Taking a break: Coffee Chat', 'This series has no dates from February 12 to June 10.', expect.any(String)],
  ])
})

it('cancels a date that has guests, and never brings it back', async () => {
  const { olga, id, second } = await threeEvents()
  valued(await rsvpAsMember(await aMember('Ana'), second))

  expect(valued(await previewBreakWithDays(olga, id, spring))).toMatchObject({
    canceled: ['February 12'],
    readers: '1 person going',
  })
  valued(await takeSeriesBreak(olga, id, spring))
  valued(await resumeSeries(olga, id))

  expect(await db().event.findUnique({ where: { id: second } })).toMatchObject({ status: 'cancelled' })
})

it('restores only what it skipped when its days change or it is resumed, and leaves no gap', async () => {
  const { olga, id } = await threeEvents()
  valued(await skipSeriesDate(olga, id, '2099-03-12'))
  valued(await takeSeriesBreak(olga, id, spring))

  const later = { ...spring, from: '2099-04-01' }
  expect(valued(await previewBreakWithDays(olga, id, later))).toMatchObject({
    restored: ['February 12'],
    skipped: ['April 9', 'May 14'],
  })
  valued(await takeSeriesBreak(olga, id, later))
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12', '#09 06-11', '#10 07-09'])

  expect(await previewResume(await db().series.findFirstOrThrow())).toHaveLength(6)
  valued(await resumeSeries(olga, id))
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12', '#09 04-09', '#10 05-14', '#11 06-11', '#12 07-09'])
})

it('keeps a date that someone restored, when it gets longer', async () => {
  const { olga, id } = await threeEvents()
  valued(await takeSeriesBreak(olga, id, spring))
  valued(await restoreSeriesDate(olga, id, '2099-03-12'))

  valued(await takeSeriesBreak(olga, id, { ...spring, backOn: '2099-07-01' }))

  expect(await numberedDates()).toEqual(['#07 01-08', '#08 03-12', '#09 07-09'])
})

it('lasts until Resume without Back on, and starts at once without any day', async () => {
  const { olga, id } = await threeEvents()

  valued(await takeSeriesBreak(olga, id, { from: '2099-03-01' }))
  await createMissingEventsOfAllSeries()
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12'])

  valued(await takeSeriesBreak(olga, id, {}))
  expect([await numberedDates(), await getIsOnBreak()]).toEqual([[], true])
})

it('keeps the end of a break that has begun, unless its days are cleared on purpose', async () => {
  const { olga, id } = await threeEvents()
  const backOn = fromNow(60 * day)
    .toISOString()
    .slice(0, 10)
  valued(await takeSeriesBreak(olga, id, { backOn }))

  valued(await takeSeriesBreak(olga, id, {}))
  expect(await numberedDates()).toHaveLength(3)

  valued(await takeSeriesBreak(olga, id, { clearsDays: true }))
  expect(await numberedDates()).toEqual([])
})

it('leaves no gap if it lost its end before Resume', async () => {
  const { olga, id } = await threeEvents()
  valued(await takeSeriesBreak(olga, id, spring))
  valued(await takeSeriesBreak(olga, id, { from: spring.from }))

  valued(await resumeSeries(olga, id))

  expect((await numberedDates()).slice(3)).toEqual(['#10 04-09', '#11 05-14', '#12 06-11', '#13 07-09'])
})

it('keeps its days when a new weekday moves dates into it or out of it', async () => {
  const { olga, id, editAll } = await threeEvents()
  valued(await takeSeriesBreak(olga, id, spring))

  const { dates } = valued(await previewSeriesEdit(olga, id, seriesInput({ weekday: 'TU', startTime: '09:00' })))
  await editAll({ weekday: 'TU', startTime: '09:00' })

  expect(await numberedDates()).toEqual(['#07 01-13', '#08 02-10', '#09 07-14'])
  expect(dates.map(({ startsAt }) => startsAt.slice(5, 10))).toEqual(['01-13', '02-10', '07-14'])
})

it.each([
  [{ from: '2099-03-01', backOn: '2099-03-01' }, 'after the break’s first day'],
  [{ from: '2020-01-01', backOn: '2020-03-01' }, 'after today'],
  [{ from: '2099-03-01', backOn: '2909-03-01' }, 'two years'],
])('refuses %o', async (days, words) => {
  const { olga, id } = await threeEvents()

  for (const result of [await previewBreakWithDays(olga, id, days), await takeSeriesBreak(olga, id, days)])
    expect(result).toMatchObject({ failure: { fields: { backOn: [expect.stringContaining(words)] } } })
})

it('moves to another site with an export, also in a series that meets twice a month', async () => {
  const { olga, id } = await threeEvents({ repeat: 'second-and-fourth' })
  valued(await takeSeriesBreak(olga, id, spring))
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')

  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  valued(await skipSeriesDate(await aMember('Otto', 'organizer'), id, '2099-01-22'))

  expect(await numberedDates()).toEqual(['#07 01-08', '#08 06-11', '#09 06-25'])
})
