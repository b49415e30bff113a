import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { getIsOnBreak, previewBreak, previewResume } from '#domains/events/breaks/queries'
import { announceEvent } from '#domains/events/invitations/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { endSeries } from '#domains/events/series/commands-end'
import { previewSeriesEdit } from '#domains/events/series/queries'
import { importFile } from '#domains/import/run/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { exported } from '#tests/integration/support/community'
import { mailbox } from '#tests/integration/support/mails'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { resetDatabase } from '#tests/support/database/database'

async function dates(): Promise<string[]> {
  const events = await db().event.findMany({ orderBy: { date: 'asc' } })
  return events.map(({ date, status, skippedFrom }) => `${date} ${skippedFrom ? 'skipped' : status}`)
}

const readSeries = () => db().series.findFirstOrThrow()

it('skips the dates that no one has heard of, cancels the others, and adds none', async () => {
  const { olga, id, first } = await threeEvents()
  const [ana, bo] = [await aMember('Ana'), await aSubscriber('bo')]
  valued(await setOwnRegularStatus(ana, id, 'on'))
  await runDueJobs()
  valued(await announceEvent(olga, first))
  await runDueJobs()

  expect(await previewBreak(olga, await readSeries())).toEqual({
    canceled: ['January 8'],
    skipped: ['February 12', 'March 12'],
    readers: '1 person going',
    invited: 1,
  })
  valued(await takeSeriesBreak(olga, id, { emailInvited: true }))
  await createMissingEventsOfAllSeries()
  await runDueJobs()

  expect(await dates()).toEqual(['2099-01-08 cancelled', '2099-02-12 skipped', '2099-03-12 skipped'])
  expect(await getIsOnBreak()).toBe(true)
  for (const { email } of [ana, bo]) {
    const canceled = (await mailbox(email)).filter(({ subject }) => subject.startsWith('Canceled'))
    expect(canceled.map(({ text }) => text)).toEqual([expect.stringContaining('We’re taking a break.')])
  }

  expect(await previewResume(await readSeries())).toEqual(
    ['February 12', 'March 12', 'April 9'].map((day) => expect.stringContaining(day)),
  )
  valued(await resumeSeries(olga, id))
  await runDueJobs()

  expect(await dates()).toEqual([
    '2099-01-08 cancelled',
    '2099-02-12 published',
    '2099-03-12 published',
    '2099-04-09 published',
  ])
  expect(await getIsOnBreak()).toBe(false)
  expect(await db().rsvp.count({ where: { personId: ana.id, status: 'going', event: { status: 'published' } } })).toBe(
    3,
  )
})

it('leaves skipped what someone skipped by hand, before or during the break', async () => {
  const { olga, id } = await threeEvents()
  valued(await skipSeriesDate(olga, id, '2099-01-08'))
  valued(await takeSeriesBreak(olga, id, {}))
  valued(await restoreSeriesDate(olga, id, '2099-02-12'))
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  expect(await db().event.count()).toBe(4)

  valued(await resumeSeries(olga, id))

  expect((await dates()).slice(0, 4)).toEqual([
    '2099-01-08 skipped',
    '2099-02-12 skipped',
    '2099-03-12 published',
    '2099-04-09 published',
  ])
})

it.each([
  [{}, { weekday: 'TU', capacity: '7' }, ['2099-01-13', '2099-02-10', '2099-03-10']],
  [{}, { from: '2099-03-01', capacity: '7' }, ['2099-03-12', '2099-04-09', '2099-05-14']],
  [{ repeat: 'weekly' }, { repeat: 'second', capacity: '7' }, ['2099-01-08', '2099-02-12', '2099-03-12']],
])('resumes with the edits made during the break, as both previews say: %o to %o', async (before, edit, expected) => {
  const { olga, id, editAll } = await threeEvents(before)
  valued(await takeSeriesBreak(olga, id, {}))

  const plan = valued(await previewSeriesEdit(olga, id, seriesInput(edit)))
  await editAll(edit)
  expect(await db().event.count({ where: { status: 'published' } })).toBe(0)
  const shown = await previewResume(await readSeries())
  valued(await resumeSeries(olga, id))

  const events = await db().event.findMany({ where: { status: 'published' }, orderBy: { date: 'asc' } })
  expect(events.map(({ date, capacity }) => [date, capacity])).toEqual(expected.map((date) => [date, 7]))
  expect(plan.dates.map(({ startsAt }) => startsAt)).toEqual(events.map(({ startsAt }) => startsAt.toISOString()))
  expect(shown).toEqual(expected.map((date) => expect.stringContaining(` ${Number(date.slice(8))}, `)))
})

it('brings drafts back as drafts', async () => {
  const { olga, id } = await threeEvents({ publishes: 'false' })
  valued(await takeSeriesBreak(olga, id, {}))
  valued(await resumeSeries(olga, id))

  expect(await dates()).toEqual(['2099-01-08 draft', '2099-02-12 draft', '2099-03-12 draft'])
})

it('is no longer shown once the series has ended', async () => {
  const { olga, id } = await threeEvents()
  valued(await takeSeriesBreak(olga, id, {}))

  valued(await endSeries(olga, id, { reason: 'That was it.' }))

  expect(await getIsOnBreak()).toBe(false)
})

it('moves to another site with an export', async () => {
  const { olga, id } = await threeEvents()
  valued(await takeSeriesBreak(olga, id, {}))
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')

  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  await createMissingEventsOfAllSeries()
  expect(await dates()).toEqual(['2099-01-08 skipped', '2099-02-12 skipped', '2099-03-12 skipped'])

  valued(await resumeSeries(await aMember('Otto', 'organizer'), id))
  expect(await dates()).toEqual(['2099-01-08 published', '2099-02-12 published', '2099-03-12 published'])
})
