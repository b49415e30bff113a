import { expect, it } from 'vitest'
import { seriesToFormValues } from '#components/events/series/series-form-values.ts'
import { takeSeriesBreak } from '#domains/events/breaks/commands'
import { updateOrganizerCalendars } from '#domains/events/reminders/commands-organizers'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { renumberSeries, restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { getSeriesForOrganizer, previewRenumbering, previewSeriesEdit } from '#domains/events/series/queries'
import { db } from '#lib/db/client'
import { numberedDates, threeEvents } from '#tests/integration/support/three-events'
import { aWebhook } from '#tests/integration/support/webhooks'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const eventOn = (date: string) => db().event.findFirstOrThrow({ where: { date } })
const rsvpOn = async (date: string) => valued(await rsvpAsMember(await aMember('Bo'), (await eventOn(date)).id))

it('passes on the number of a skipped date and takes it back, and tells no one', async () => {
  const { olga, id } = await threeEvents()
  const chat = await aWebhook('slack', ['event.changed'])
  valued(await setOwnRegularStatus(await aMember('Ana'), id, 'on'))
  await runDueJobs()
  const mails = await db().outgoingMail.count()

  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  await runDueJobs()
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 03-12', '#09 04-09'])

  valued(await restoreSeriesDate(olga, id, '2099-02-12'))
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12', '#09 03-12', '#10 04-09'])
  expect(await chat.news()).toEqual([])
  expect(await db().outgoingMail.count()).toBe(mails)
})

it('sends the organizer no calendar invite for a new number', async () => {
  const { olga, id, second } = await threeEvents()
  for (const command of [skipSeriesDate, restoreSeriesDate]) {
    valued(await command(olga, id, '2099-01-08'))
    await updateOrganizerCalendars()
  }

  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12', '#09 03-12', '#10 04-09'])
  expect(await db().organizerInvite.findMany({ where: { eventId: second } })).toMatchObject([{ sequence: 0 }])
})

it('redirects the old addresses of later dates, and of a date that returns with another number', async () => {
  const { olga, id } = await threeEvents()
  const before = [await eventOn('2099-02-12'), await eventOn('2099-03-12')]

  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  valued(await skipSeriesDate(olga, id, '2099-01-08'))
  valued(await restoreSeriesDate(olga, id, '2099-02-12'))

  expect((await numberedDates()).slice(0, 2)).toEqual(['#07 02-12', '#08 03-12'])
  for (const { id: eventId, slug } of before)
    expect(await db().formerSlug.findUnique({ where: { slug } })).toMatchObject({ eventId })
})

it('changes no number if someone was emailed about a later date', async () => {
  const { olga, id } = await threeEvents()
  await rsvpOn('2099-03-12')

  valued(await skipSeriesDate(olga, id, '2099-01-08'))
  expect(await numberedDates()).toEqual(['#08 02-12', '#09 03-12', '#10 04-09'])

  valued(await restoreSeriesDate(olga, id, '2099-01-08'))
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12', '#09 03-12', '#10 04-09'])
})

it('gives a restored date the next number if its own is in someone’s email', async () => {
  const { olga, id } = await threeEvents()
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  await rsvpOn('2099-03-12')

  valued(await restoreSeriesDate(olga, id, '2099-02-12'))
  await db().series.updateMany({ data: { ahead: 5 } })
  await createMissingEventsOfAllSeries()

  expect(await numberedDates()).toEqual(['#07 01-08', '#09 02-12', '#08 03-12', '#10 04-09', '#11 05-14'])
})

it('offers to put numbers in order after a restore, and emails those whose event gets another', async () => {
  const { olga, id } = await threeEvents()
  const offer = async () => previewRenumbering(olga, valued(await getSeriesForOrganizer(olga, id)))
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  await rsvpOn('2099-03-12')
  expect(await offer()).toBeNull()

  valued(await restoreSeriesDate(olga, id, '2099-02-12'))
  expect(await offer()).toEqual({ emails: 1 })

  await db().outgoingMail.deleteMany()
  expect(codeOf(await renumberSeries(await aMember('Mia'), id))).toBe('organizers-only')
  for (const _twice of [1, 2]) valued(await renumberSeries(olga, id))
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 02-12', '#09 03-12', '#10 04-09'])
  expect(await db().outgoingMail.findMany()).toMatchObject([{ kind: 'event-changed', recipient: 'bo@example.org' }])
  expect(await offer()).toBeNull()
})

it('leaves the gap of a date that an earlier release skipped', async () => {
  const { second } = await threeEvents()
  await db().event.update({ where: { id: second }, data: { status: 'draft', skippedFrom: 'published' } })

  await createMissingEventsOfAllSeries()

  expect(await numberedDates()).toEqual(['#07 01-08', '#09 03-12', '#10 04-09'])
})

it('keeps the dates of a monthly series that now meets twice, and their places with a new weekday', async () => {
  const { second, editAll } = await threeEvents()

  await editAll({ repeat: 'second-and-fourth' })
  expect(await numberedDates()).toEqual(['#07 01-08', '#08 01-22', '#09 02-12', '#10 02-26', '#11 03-12'])

  await editAll({ repeat: 'second-and-fourth', weekday: 'WE' })
  expect(await numberedDates()).toEqual(['#07 01-14', '#08 01-28', '#09 02-11', '#10 02-25', '#11 03-11'])
  expect((await eventOn('2099-02-11')).id).toBe(second)
})

it('previews and fills the gaps of a series that becomes weekly, except for a break and a skipped date', async () => {
  const { olga, id, editAll } = await threeEvents()
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
  valued(await takeSeriesBreak(olga, id, { from: '2099-01-10', backOn: '2099-02-10' }))
  await rsvpOn('2099-04-09')

  const plan = valued(await previewSeriesEdit(olga, id, seriesInput({ repeat: 'weekly' })))
  await editAll({ repeat: 'weekly' })

  expect(plan.dates).toHaveLength(3)
  expect(plan.gapDays.map((day) => day.slice(5)).join(' ')).toBe('01-01 02-19 02-26 03-05 03-19 03-26 04-02')
  expect((await numberedDates()).join(', ')).toBe(
    '#07 01-01, #08 01-08, #09 02-19, #10 02-26, #11 03-05, #12 03-12, #13 03-19, #14 03-26, #15 04-02, #16 04-09',
  )
})

it('fills gaps among the next 26 dates only, and the hourly job adds none', async () => {
  const { editAll } = await threeEvents({ ahead: '8' })

  await editAll({ repeat: 'weekly' })
  await createMissingEventsOfAllSeries()

  expect((await numberedDates()).slice(25)).toEqual(['#32 06-25', '#33 07-09', '#34 08-13'])
})

it.each([
  ['14', 'automatic', { inviteDays: 5 }],
  ['7', '7', null],
  ['', '', null],
])(
  'shows a monthly invitation of “%s” days as “%s”, and previews it for a weekly rhythm',
  async (saved, shown, expected) => {
    const { olga, id } = await threeEvents({ inviteDays: saved })
    expect(seriesToFormValues(valued(await getSeriesForOrganizer(olga, id))).inviteDays).toBe(shown)

    const plan = valued(await previewSeriesEdit(olga, id, seriesInput({ repeat: 'weekly', inviteDays: shown })))
    expect(plan.newInvitation).toEqual(expected)
  },
)
