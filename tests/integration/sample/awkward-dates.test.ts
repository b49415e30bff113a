import { expect, it } from 'vitest'
import { scheduleUpcomingSampleEvents } from '#domains/sample/schedule-upcoming-events'
import { seedSample } from '#domains/sample/seed'
import { db } from '#lib/db/client'

it('keeps a next event on a second Thursday at 18:00 Pacific, through dates that often cause bugs', async () => {
  // In chronological order, because the site keeps its data.
  const dates = [
    ['January 31', '2027-01-31T12:00:00-08:00', '2027-02-11T18:00:00-08:00'],
    ['the day after an event', '2027-02-12T12:00:00-08:00', '2027-03-11T18:00:00-08:00'],
    ['the night in which clocks go forward', '2027-03-14T03:00:00-07:00', '2027-04-08T18:00:00-07:00'],
    ['the night in which clocks go back', '2027-11-07T01:00:00-08:00', '2027-11-11T18:00:00-08:00'],
    ['New Year’s Eve', '2027-12-31T23:59:59-08:00', '2028-01-13T18:00:00-08:00'],
    ['February 29', '2028-02-29T12:00:00-08:00', '2028-03-09T18:00:00-08:00'],
  ] as const
  await seedSample(new Date(dates[0][1]))

  for (const [name, moment, start] of dates) {
    const now = new Date(moment)
    await scheduleUpcomingSampleEvents(now)

    const next = await db().event.findFirst({ where: { startsAt: { gt: now } }, orderBy: { startsAt: 'asc' } })
    expect(next, name).toMatchObject({ status: 'published', startsAt: new Date(start) })
  }
})
