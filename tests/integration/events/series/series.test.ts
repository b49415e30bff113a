import { expect, it } from 'vitest'
import type { z } from 'zod'
import { cancelEvent, deleteDraft, editEvent, restoreEvent } from '#domains/events/edit/commands'
import { listAllSeries, readSeries } from '#domains/events/pages/api'
import { monthlyPatternOf } from '#domains/events/recurrence/rules'
import { seatRegulars } from '#domains/events/regulars/commands'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { eventBody } from '#domains/events/schema'
import {
  createSeries,
  editSeries,
  publishSeriesDrafts,
  restoreSeriesDate,
  skipSeriesDate,
} from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { deleteSeries, endSeries } from '#domains/events/series/commands-end'
import {
  getEditableSeries,
  getSeriesForOrganizer,
  getSeriesList,
  listSeries,
  previewNewSeries,
  previewSeriesEdit,
  previewSeriesEnd,
} from '#domains/events/series/queries'
import { seriesBody, seriesEditBody } from '#domains/events/series/schema'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { localDateOf } from '#lib/time/dates'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, jobs, mailbox } from '#tests/integration/support/mails'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, codeOf, linkOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const eventsOf = (seriesId: string) =>
  db().event.findMany({ where: { seriesId, skippedFrom: null }, orderBy: { startsAt: 'asc' } })
const datesOf = async (id: string) => (await eventsOf(id)).map(({ date }) => date)
const changes = () =>
  db().outgoingMail.findMany({
    where: { kind: { in: ['event-changed', 'series-changed'] } },
    orderBy: { recipient: 'asc' },
  })

/** Creates a series on second Thursdays in 2099, with three events. */
async function aSeries(change: Parameters<typeof seriesInput>[0] = {}) {
  const { olga, id } = await threeEvents(change)
  const edit = async (typed: Parameters<typeof seriesInput>[0]) => {
    const { revision } = await db().series.findUniqueOrThrow({ where: { id } })
    return editSeries(olga, id, revision, seriesInput({ ...change, ...typed }))
  }
  /** Edits one event of the series by itself. */
  const editOne = async (event: { id: string }, typed: Record<string, string>) => {
    const row = await read(event.id)
    const same = {
      title: row.title,
      summary: row.summary,
      date: row.date,
      startTime: row.startTime,
      endTime: row.endTime,
      timeZone: row.timeZone,
      mode: row.mode,
      place: row.place ?? '',
      joinUrl: row.joinUrl ?? '',
      capacity: row.capacity ?? '',
    }
    return editEvent(olga, event.id, row.revision, eventBody.parse({ ...same, ...typed }))
  }
  return { olga, id, edit, editOne }
}

it('creates the next events, each with its number, address and instant', async () => {
  const { id } = await aSeries()
  expect(await eventsOf(id)).toMatchObject([
    {
      slug: '2099-01-08-coffee-chat-07',
      title: 'Coffee Chat #07',
      status: 'published',
      startsAt: new Date('2099-01-09T02:00:00Z'),
      capacity: 20,
    },
    { slug: '2099-02-12-coffee-chat-08', title: 'Coffee Chat #08' },
    // After the clocks have changed, 6 PM is another instant.
    { slug: '2099-03-12-coffee-chat-09', startsAt: new Date('2099-03-13T01:00:00Z') },
  ])
  expect(await db().event.count({ where: { uid: null } })).toBe(0)
})

it('tells its events how to join online, which edits by programs that don’t know it leave alone', async () => {
  const { id, edit, editOne } = await aSeries({ joinDetails: 'Passcode: mocha' })
  const details = async () => (await eventsOf(id)).map(({ joinDetails }) => joinDetails)
  const [first] = await eventsOf(id)
  if (!first) throw new Error('The series has no events.')
  valued(await editOne(first, { summary: 'Tea, too.' }))
  expect(await details()).toEqual(['Passcode: mocha', 'Passcode: mocha', 'Passcode: mocha'])
  valued(await editOne(first, { joinDetails: 'Passcode: latte' }))
  valued(await edit({ joinDetails: '' }))
  expect(await details()).toEqual(['Passcode: latte', '', ''])
  valued(await editOne(first, { mode: 'in-person', place: 'Back room' }))
  expect(await details()).toEqual(['', '', ''])
})

it('starts new events as drafts if the organizer wants to look at each first', async () => {
  const { id } = await aSeries({ publishes: 'false' })
  expect((await eventsOf(id)).map(({ status }) => status)).toEqual(['draft', 'draft', 'draft'])
})

it('shows the next dates before anything is saved', async () => {
  const olga = await aMember('Olga', 'organizer')
  const plan = valued(await previewNewSeries(olga, seriesInput({ until: '2099-03-31' })))
  expect(plan).toMatchObject({ goesOn: false, changed: 0, emails: 0 })
  expect(plan.dates.map(({ startsAt }) => startsAt)).toEqual([
    '2099-01-09T02:00:00.000Z',
    '2099-02-13T02:00:00.000Z',
    '2099-03-13T01:00:00.000Z',
  ])
  expect(valued(await previewNewSeries(olga, seriesInput())).goesOn).toBe(true)
  expect([await db().series.count(), await db().event.count()]).toEqual([0, 0])
})

it('changes the upcoming events, except for what someone edited on one of them', async () => {
  const { olga, id, edit, editOne } = await aSeries()
  const [first, second, third] = await eventsOf(id)
  if (!first || !second || !third) throw new Error('Events are missing.')
  valued(await editOne(first, { date: '2099-01-15' }))
  valued(await editOne(second, { place: 'The other library', mode: 'hybrid' }))
  const change = { startTime: '17:00', place: 'Library', mode: 'in-person', summary: 'New words.' }
  const plan = valued(await previewSeriesEdit(olga, id, seriesInput(change)))
  expect(plan).toMatchObject({
    changed: 3,
    exceptions: [
      { id: first.id, title: 'Coffee Chat #07', startsAt: '2099-01-16T02:00:00.000Z', keeps: ['time'] },
      { id: second.id, startsAt: '2099-02-13T01:00:00.000Z', keeps: ['place'] },
    ],
  })
  expect(plan.dates.map(({ startsAt }) => startsAt)).toEqual([
    '2099-01-16T02:00:00.000Z',
    '2099-02-13T01:00:00.000Z',
    '2099-03-13T00:00:00.000Z',
  ])
  valued(await edit(change))
  // A time is agreed on for a day, so an event that moved to another day keeps both.
  expect(await eventsOf(id)).toMatchObject([
    { id: first.id, date: '2099-01-15', startTime: '18:00', place: 'Library', mode: 'in-person' },
    { id: second.id, date: '2099-02-12', startTime: '17:00', place: 'The other library', mode: 'hybrid' },
    { id: third.id, date: '2099-03-12', startTime: '17:00', place: 'Library', summary: 'New words.' },
  ])
  valued(await edit({ repeat: 'third' }))
  expect(await datesOf(id)).toEqual(['2099-01-15', '2099-02-19', '2099-03-19'])
  expect((await read(first.id)).seriesDate).toBe('2099-01-15')
  expect(valued(await previewSeriesEdit(olga, id, seriesInput({ repeat: 'third', ahead: '4' }))).exceptions).toEqual([])
})

it('leaves an event that was moved and is over out of the preview', async () => {
  const { olga, id } = await aSeries()
  const [first] = await eventsOf(id)
  const over = { startsAt: new Date(Date.now() - 7200_000), endsAt: new Date(Date.now() - 3600_000) }
  await db().event.update({ where: { id: first?.id ?? '' }, data: { ...over, ownFields: ['date'] } })
  expect(valued(await previewSeriesEdit(olga, id, seriesInput())).dates.map(({ startsAt }) => startsAt)).toEqual([
    '2099-02-13T02:00:00.000Z',
    '2099-03-13T01:00:00.000Z',
    '2099-04-10T01:00:00.000Z',
  ])
})

it('leaves today’s event alone if the new time has passed today', async () => {
  const olga = await aMember('Olga', 'organizer')
  // A zone in which it is about noon, at whatever hour this runs.
  const hours = 12 - new Date().getUTCHours()
  const timeZone = `Etc/GMT${hours < 0 ? '+' : '-'}${Math.abs(hours)}`
  const today = localDateOf(new Date(), timeZone)
  const weekly = {
    repeat: 'weekly',
    weekday: monthlyPatternOf(today).weekday,
    from: today,
    timeZone,
    startTime: '20:00',
    endTime: '21:00',
  }
  const { id } = valued(await createSeries(olga, seriesInput(weekly)))
  const earlier = seriesInput({ ...weekly, startTime: '07:00', endTime: '08:00' })
  const plan = valued(await previewSeriesEdit(olga, id, earlier))
  expect(plan).toMatchObject({ changed: 2, removed: 0, exceptions: [{ title: 'Coffee Chat #07', keeps: ['time'] }] })
  valued(await editSeries(olga, id, 0, earlier))
  expect((await eventsOf(id)).map(({ startTime }) => startTime)).toEqual(['20:00', '07:00', '07:00', '07:00'])
})

it('mails each guest once about a change', async () => {
  const { olga, id, edit } = await aSeries()
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const [first, second] = await eventsOf(id)
  if (!first || !second) throw new Error('Events are missing.')
  valued(await rsvpAsMember(ana, first.id))
  valued(await rsvpAsMember(ana, second.id))
  valued(await rsvpAsMember(bo, second.id))
  const later = seriesInput({ startTime: '18:30' })
  expect(valued(await previewSeriesEdit(olga, id, later))).toMatchObject({ changed: 3, emails: 2 })
  valued(await edit({ startTime: '18:30' }))
  expect((await changes()).map(({ recipient }) => recipient)).toEqual([ana.email, bo.email])
  expect((await eventsOf(id)).map(({ sequence }) => sequence)).toEqual([1, 1, 1])
  valued(await edit({ startTime: '18:30', summary: 'Words alone are no news.' }))
  expect(await changes()).toHaveLength(2)
})

it('previews what a new time means for guests elsewhere, for each event that they RSVP’d to', async () => {
  const { olga, id } = await aSeries()
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const [first, second, third] = await eventsOf(id)
  if (!first || !second || !third) throw new Error('Events are missing.')
  for (const event of [first, second, third]) valued(await rsvpAsMember(ana, event.id, { timeZone: 'Europe/Berlin' }))
  valued(await rsvpAsMember(bo, second.id, { timeZone: 'Asia/Tokyo' }))
  const startsWith = async (change: Parameters<typeof seriesInput>[0]) =>
    valued(await previewSeriesEdit(olga, id, seriesInput(change))).newStarts.map(({ startsAt, forGuests }) => [
      startsAt.map((at) => at.slice(0, 10)).join(' '),
      forGuests.replaceAll('\u00a0', ' '),
    ])
  expect(await startsWith({ startTime: '12:00' })).toEqual([
    ['2099-01-08', '9:00 PM in Berlin for 1 guest.'],
    ['2099-02-12', 'The next day 5:00 AM in Tokyo for 1 guest, 9:00 PM in Berlin for 1. That’s at night for 1 guest.'],
    // Clocks in California have changed by then, those in Germany have not.
    ['2099-03-12', '8:00 PM in Berlin for 1 guest.'],
  ])
  expect(await startsWith({ summary: 'The time stays.', endTime: '20:00' })).toEqual([])
  expect(await startsWith({ timeZone: 'Europe/Berlin' })).toEqual([
    ['2099-02-12', 'The next day 2:00 AM in Tokyo for 1 guest, 6:00 PM in Berlin for 1. That’s at night for 1 guest.'],
  ])
})

it('publishes all drafts of a series at once', async () => {
  const { olga, id } = await aSeries({ publishes: 'false' })
  const [past] = await eventsOf(id)
  const startsAt = new Date(Date.now() - 7200_000)
  await db().event.update({
    where: { id: past?.id ?? '' },
    data: { startsAt, endsAt: new Date(Date.now() - 3600_000) },
  })
  valued(await publishSeriesDrafts(olga, id))
  expect((await eventsOf(id)).map(({ status }) => status)).toEqual(['draft', 'published', 'published'])
  expect(codeOf(await publishSeriesDrafts(olga, newId()))).toBe('no-such-series')
  expect(codeOf(await publishSeriesDrafts(visitor, id))).toBe('organizers-only')
})

it('skips a date, makes up for it, and restores it', async () => {
  const { olga, id } = await aSeries()
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-03-12', '2099-04-09'])
  const numbers = async () => (await eventsOf(id)).map(({ title }) => title.slice(-2))
  expect(await numbers()).toEqual(['07', '08', '09'])
  const shown = valued(await getSeriesForOrganizer(olga, id)).dates.map(({ date, event }) => [date, event !== null])
  expect(shown).toEqual([
    ['2099-01-08', true],
    ['2099-02-12', false],
    ['2099-03-12', true],
    ['2099-04-09', true],
  ])
  valued(await restoreSeriesDate(olga, id, '2099-02-12'))
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-02-12', '2099-03-12', '2099-04-09'])
  expect(await numbers()).toEqual(['07', '08', '09', '10'])
  expect(await skipSeriesDate(olga, id, '2099-02-13')).toMatchObject({ failure: { code: 'invalid' } })
})

it('keeps an event that people have a part in: it has to be canceled, and stays canceled', async () => {
  const { olga, id, edit } = await aSeries()
  const [first] = await eventsOf(id)
  if (!first) throw new Error('An event is missing.')
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, first.id))
  expect(codeOf(await skipSeriesDate(olga, id, first.date))).toBe('people-come')
  valued(await cancelEvent(olga, first.id, 'New Year.'))
  await createMissingEventsOfAllSeries()
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-02-12', '2099-03-12', '2099-04-09'])
  valued(await edit({ startTime: '17:00' }))
  expect(await read(first.id)).toMatchObject({ status: 'cancelled', startTime: '18:00' })
  const rsvp = await db().rsvp.findFirstOrThrow()
  expect(codeOf(await cancelRsvpByLink(linkOf(first, rsvp.id, ana.email)))).toBe('ok')
})

it('removes events on days that a new rule lacks, unless people have a part in them', async () => {
  const { olga, id, edit } = await aSeries({ repeat: 'weekly', from: '2099-01-01' })
  expect(await datesOf(id)).toEqual(['2099-01-01', '2099-01-08', '2099-01-15'])
  const last = (await eventsOf(id)).at(-1)
  if (!last) throw new Error('An event is missing.')
  valued(await rsvpAsMember(await aMember('Ana'), last.id))
  const monthly = seriesInput({ from: '2099-01-01', startTime: '17:00' })
  expect(valued(await previewSeriesEdit(olga, id, monthly))).toMatchObject({
    removed: 1,
    kept: 1,
    exceptions: [{ id: last.id, keeps: ['time'] }],
  })
  valued(await edit({ repeat: 'second', startTime: '17:00' }))
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-01-15', '2099-02-12', '2099-03-12'])
  // The new time is for the days of the series, not for one that it no longer has.
  valued(await edit({ repeat: 'second', startTime: '16:30' }))
  expect((await eventsOf(id)).map(({ startTime }) => startTime)).toEqual(['16:30', '18:00', '16:30', '16:30'])
})

it('keeps a skipped month free', async () => {
  const { olga, id, edit } = await aSeries()
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  valued(await edit({ repeat: 'third' }))
  expect(await datesOf(id)).toEqual(['2099-01-15', '2099-03-19', '2099-04-16'])
  valued(await edit({ repeat: 'second' }))
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-03-12', '2099-04-09'])
})

it('creates later events by the hourly job, once, also with two processes', async () => {
  const { id } = await aSeries()
  await db().event.deleteMany({ where: { date: '2099-03-12' } })
  await Promise.all([1, 2, 3].map(createMissingEventsOfAllSeries))
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-02-12', '2099-03-12'])
  await db().series.update({ where: { id }, data: { ahead: 5 } })
  await createMissingEventsOfAllSeries()
  expect(await datesOf(id)).toHaveLength(5)
})

it('refuses a time that a clock change skips or repeats on one of its dates', async () => {
  const olga = await aMember('Olga', 'organizer')
  const sundays = { repeat: 'weekly', weekday: 'SU', startTime: '02:30', endTime: '03:30' }
  expect(await createSeries(olga, seriesInput(sundays))).toMatchObject({
    failure: {
      fields: {
        startTime: ['Clocks skip 2:30\u00a0AM on Sunday, March 8, 2099. Choose 1:30\u00a0AM or 3:30\u00a0AM.'],
      },
    },
  })
  expect(await createSeries(olga, seriesInput({ ...sundays, startTime: '01:30', from: '2099-04-01' }))).toMatchObject({
    failure: { fields: { startTime: [expect.stringContaining('comes twice on Sunday, November 1, 2099')] } },
  })
})

it('refuses such a time in the preview of an edit too, and names a date that is still to come', async () => {
  const { olga, id } = await aSeries({ from: '2020-01-01' })
  const plan = await previewSeriesEdit(olga, id, seriesInput({ from: '2020-01-01', weekday: 'SU', startTime: '02:30' }))
  const [said = ''] = plan.ok ? [] : (plan.failure.fields?.startTime ?? [])
  expect(said).toMatch(/^Clocks skip 2:30\s?AM on Sunday, March \d+, \d{4}\. Choose 1:30\s?AM or 3:30\s?AM\.$/u)
  expect(Number(/\d{4}/.exec(said)?.[0])).toBeGreaterThanOrEqual(new Date().getUTCFullYear())
})

it('refuses a series whose dates have all passed, and an edit of an outdated revision', async () => {
  const { olga, id, edit } = await aSeries()
  const past = { from: '2023-01-01', until: '2023-12-31' }
  expect(await createSeries(olga, seriesInput(past))).toMatchObject({
    failure: { fields: { until: [expect.stringContaining('have passed')] } },
  })
  expect(await db().series.count()).toBe(1)
  valued(await edit({ title: 'Tea Chat' }))
  expect(codeOf(await editSeries(olga, id, 0, seriesInput()))).toBe('edited-meanwhile')
  expect(codeOf(await editSeries(olga, newId(), 0, seriesInput()))).toBe('no-such-series')
})

it('is for organizers', async () => {
  const { id } = await aSeries()
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(codeOf(await previewNewSeries(actor, seriesInput()))).toBe('organizers-only')
    expect(codeOf(await getSeriesForOrganizer(actor, id))).toBe('organizers-only')
    expect(await listSeries(actor)).toEqual([])
  }
})

it('reports invalid values at their fields', () => {
  const checked = seriesBody.safeParse({ mode: 'online', title: 'Tea', from: '2099-02-30', ahead: '13', until: 'soon' })
  const fields = checked.error?.issues.map((issue) => issue.path.join('.'))
  expect(fields).toEqual([
    'startTime',
    'endTime',
    'timeZone',
    'repeat',
    'weekday',
    'from',
    'until',
    'ahead',
    'publishes',
  ])
  expect(() => seriesInput({ from: '2099-03-01', until: '2099-02-01' })).toThrow('The last date has to be after')
})

it('reads a series in the API as an edit takes it back, and changes nothing with it', async () => {
  const { olga, id } = await aSeries()
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  const said: unknown = JSON.parse(JSON.stringify(valued(await getEditableSeries(olga, id))))
  expect((readSeries.answers[200] as z.ZodType).parse(said)).toEqual(said)
  const { revision, ...series } = seriesEditBody.parse(said)
  expect(valued(await previewSeriesEdit(olga, id, series))).toMatchObject({ changed: 0, removed: 0, emails: 0 })
  valued(await editSeries(olga, id, revision, series))
  const listed: unknown = JSON.parse(JSON.stringify(valued(await getSeriesList(olga))))
  expect((listAllSeries.answers[200] as z.ZodType).parse(listed)).toMatchObject({ series: [{ id, upcoming: 3 }] })
  expect(codeOf(await getSeriesList(visitor))).toBe('organizers-only')
  expect(codeOf(await getEditableSeries(olga, newId()))).toBe('no-such-series')
})

const titlesOf = async (id: string) => (await eventsOf(id)).map(({ title }) => title.slice(-2)).join(' ')
const idsOf = async (id: string) => (await eventsOf(id)).map((event) => event.id) as [string, string, string]
const subjectsTo = async ({ email }: { email: string }) => {
  await deliver()
  return (await mailbox(email)).map(({ subject }) => subject).reverse()
}

it.each([
  [{ repeat: 'third', from: '2099-01-15' }, { repeat: 'second' }, '01-08 02-12 03-12'],
  [{ repeat: 'two-weekly', from: '2099-01-08' }, { weekday: 'TU' }, '01-06 01-20 02-03'],
  [{ repeat: 'weekly', from: '2099-01-02' }, { weekday: 'SA' }, '01-10 01-17 01-24'],
  [{ repeat: 'weekly', until: '2099-01-15' }, { weekday: 'FR' }, '01-02 01-09 01-16'],
])('moves each event of %o within its week or month with %o', async (before, after, days) => {
  const { id, edit } = await aSeries(before)
  const ids = await idsOf(id)
  valued(await edit(after))
  expect([await idsOf(id), (await datesOf(id)).join(' ').replaceAll('2099-', '')]).toEqual([ids, days])
})

it('keeps a canceled month free, and lets its event catch up when it is restored', async () => {
  const { olga, id, edit } = await aSeries()
  const [, second] = await idsOf(id)
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, second))
  await deliver()
  valued(await cancelEvent(olga, second, 'Snow.'))
  valued(await edit({ weekday: 'WE', mode: 'in-person', place: 'Library' }))
  expect(await datesOf(id)).toEqual(['2099-01-14', '2099-02-12', '2099-03-11', '2099-04-08'])
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`
  valued(await restoreEvent(olga, second))
  expect(await read(second)).toMatchObject({ date: '2099-02-11', place: 'Library', ownFields: [] })
  expect(await jobs()).toContain('seat-regulars')
  await deliver()
  expect((await mailbox(ana.email))[0]?.text).toMatch(/back on.*New time: .*It was: .*New place: Library/s)
})

it('adds no second event to a month whose event is over', async () => {
  const { id, edit } = await aSeries()
  const [first] = await idsOf(id)
  await db().event.update({ where: { id: first }, data: { startsAt: new Date(0), endsAt: new Date(1) } })
  valued(await edit({ repeat: 'last' }))
  expect(await datesOf(id)).toEqual(['2099-01-08', '2099-02-26', '2099-03-26', '2099-04-30'])
})

it('keeps each edited setting by itself', async () => {
  const { id, edit, editOne } = await aSeries()
  const [first] = await idsOf(id)
  valued(await editOne({ id: first }, { capacity: '22', startTime: '17:00' }))
  valued(await edit({ capacity: '5', approves: 'true', questions: 'Lunch?', weekday: 'WE' }))
  expect(await read(first)).toMatchObject({
    capacity: 22,
    startTime: '17:00',
    date: '2099-01-14',
    approves: true,
    questions: 'Lunch?',
  })
})

it('numbers events in the order of their dates', async () => {
  const { id, edit, editOne } = await aSeries()
  const [first] = await idsOf(id)
  valued(await editOne({ id: first }, { date: '2099-02-20' }))
  expect(await titlesOf(id)).toBe('07 08 09')
  expect(await read(first)).toMatchObject({ title: 'Coffee Chat #08', ownFields: ['date'] })
  valued(await edit({ repeat: 'weekly' }))
  expect(await titlesOf(id)).toBe('07 08 09 10 11 12 13 14 15 16 17')
  expect(await titlesOf((await aSeriesAtPier()).id)).toBe('39 39 39')
})

const aSeriesAtPier = async () =>
  valued(await createSeries(await aMember('Ole', 'organizer'), seriesInput({ title: 'Coffee at Pier 39' })))

it('sends a regular one email for their seats, one for a change, and one for the end', async () => {
  const { olga, id, edit } = await aSeries({ ahead: '12' })
  const ana = await aMember('Ana')
  valued(await setOwnRegularStatus(ana, id, 'on'))
  for (const eventId of await idsOf(id)) await seatRegulars(eventId)
  expect(await db().rsvp.count({ where: { status: 'going' } })).toBe(12)
  await deliver()
  valued(await skipSeriesDate(olga, id, '2099-12-10'))
  valued(await edit({ startTime: '17:00' }))
  await deliver()
  const end = { after: '2099-03-31', reason: 'We’re moving away.' }
  expect(valued(await previewSeriesEnd(olga, id, end)).readers).toBe('1 person going')
  valued(await endSeries(olga, id, end))
  await createMissingEventsOfAllSeries()
  expect((await eventsOf(id)).map(({ status }) => status[0]).join('')).toBe('pppccccccccc')
  expect(await subjectsTo(ana)).toEqual([
    'Your seat is saved: Coffee Chat #07',
    'Changed: Coffee Chat',
    'Canceled: Coffee Chat',
  ])
  expect((await mailbox(ana.email))[0]?.text).toContain(end.reason)
  expect(await invitations(ana.email)).toMatchObject([
    { sequence: 0 },
    { sequence: 1, start: new Date('2099-01-09T01:00:00Z') },
  ])
  expect(codeOf(await deleteSeries(olga, id))).toBe('people-come')
})

it('sends one email for seats at several events, with a calendar file for each', async () => {
  const { id, edit } = await aSeries({ capacity: '1' })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (const eventId of await idsOf(id)) for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, eventId))
  await deliver()
  valued(await edit({ capacity: '2' }))
  expect((await subjectsTo(bo)).slice(3)).toEqual(['Changed: Coffee Chat'])
  expect(new Set((await invitations(bo.email)).map(({ uid }) => uid)).size).toBe(3)
  expect(await db().rsvp.count({ where: { invitationDue: true } })).toBe(2)
})

it('ends a series before its first date', async () => {
  const { olga, id } = await aSeries({ publishes: 'false' })
  valued(await endSeries(olga, id, { reason: 'Never mind.' }))
  await createMissingEventsOfAllSeries()
  expect(await datesOf(id)).toEqual([])
})

it('deletes a draft for good, and a series except for the event that a message links to', async () => {
  const { olga, id } = await aSeries({ publishes: 'false' })
  const [first, eventId] = await idsOf(id)
  valued(await deleteDraft(olga, first))
  await createMissingEventsOfAllSeries()
  expect(await datesOf(id)).toEqual(['2099-02-12', '2099-03-12', '2099-04-09'])
  await db().guestMessage.create({
    data: { id: newId(), eventId, subject: 'Come', markdown: '', tree: {}, sendAt: new Date() },
  })
  expect(codeOf(await skipSeriesDate(olga, id, '2099-02-12'))).toBe('people-come')
  valued(await deleteSeries(olga, id))
  expect(await db().event.findMany()).toMatchObject([{ id: eventId, seriesId: null }])
})

it('adds no second event on the day to which a date was moved', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createSeries(olga, seriesInput()))
  const first = await db().event.findFirstOrThrow({ where: { date: '2099-01-08' } })
  valued(await editEvent(olga, first.id, first.revision, eventBody.parse({ ...seriesInput(), date: '2099-01-15' })))

  valued(await editSeries(olga, id, 0, seriesInput({ repeat: 'weekly' })))
  await createMissingEventsOfAllSeries()

  expect((await datesOf(id)).filter((date) => date >= '2099-01-15').slice(0, 2)).toEqual(['2099-01-15', '2099-01-22'])
})
