import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { eventTimeOf } from '#domains/import/find-dates-and-times'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { formatTimeInput } from '#lib/time/date-format'
import { clockChangeError, formatWithOffset, localDateOf, localTimeToInstant } from '#lib/time/dates'
import { localTimeBy } from '#lib/time/local-time'
import { offsetsAround } from '#lib/time/zone-rules'

it.each([
  ['America/Vancouver', '-07:00'],
  ['Canada/Pacific', '-07:00'],
  ['america/vancouver', '-07:00'],
  ['America/Edmonton', '-06:00'],
  ['America/Yellowknife', '-06:00'],
  ['America/Inuvik', '-06:00'],
  ['America/Winnipeg', '-05:00'],
  ['America/Havana', '-04:00'],
  ['Africa/Casablanca', '+00:00'],
  ['America/Los_Angeles', '-08:00'],
  ['America/St_Johns', '-03:30'],
  ['Asia/Katmandu', '+05:45'],
  // Only `Intl` knows these names, and earlier releases accepted them.
  ['US/Pacific-New', '-08:00'],
  ['SystemV/PST8PDT', '-08:00'],
])('puts %s at %s in January 2027', (timeZone, offset) => {
  for (const time of ['00:15', '18:00', '23:45']) {
    const written = `2027-01-20T${time}:00${offset}`
    const at = new Date(written)

    expect(localTimeToInstant({ date: '2027-01-20', time, timeZone })).toEqual(at)
    expect([localDateOf(at, timeZone), formatTimeInput(at, timeZone)]).toEqual(['2027-01-20', time])
    expect(formatWithOffset(at.toISOString(), timeZone)).toBe(written)
  }
})

it('skips no hour in a zone that has stopped changing its clocks', () => {
  const night = { date: '2027-03-14', time: '02:30' }

  expect(clockChangeError({ ...night, timeZone: 'America/Vancouver' })).toBeNull()
  expect(clockChangeError({ ...night, timeZone: 'America/Los_Angeles' })).toMatch(/^Clocks skip/)
})

it('agrees with Node in every zone, in years whose rules both know', async () => {
  const days = fc.date({ min: new Date('2010-01-01'), max: new Date('2025-01-01'), noInvalidDate: true })
  const instants = await fc.sample(days, { numRuns: 12, seed: 1 })

  for (const timeZone of Intl.supportedValuesOf('timeZone')) {
    const { format } = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' })
    const ours = instants.map((at) => `${localDateOf(at, timeZone)} ${formatTimeInput(at, timeZone)}`)
    expect(ours, timeZone).toEqual(instants.map(format))
  }
})

it('gives a board the offsets before and after a clock change', () => {
  const offsets = offsetsAround([new Date('2027-03-16T01:00Z')], 'America/Los_Angeles')

  expect(localTimeBy(offsets, new Date('2027-03-14T09:59Z'))).toEqual(new Date('2027-03-14T01:59Z'))
  expect(localTimeBy(offsets, new Date('2027-03-14T10:00Z'))).toEqual(new Date('2027-03-14T03:00Z'))
})

it.each([
  ['6-7pm PT', 'America/Vancouver', '18:00'],
  ['6:00 PM PST', 'America/Vancouver', '18:00'],
  ['6-7pm PT', 'America/Edmonton', '20:00'],
  ['6-7pm ET', 'America/Vancouver', '16:00'],
  ['2027-01-20T20:00:00Z', 'America/Vancouver', '13:00'],
])('imports %j into %s as %s', (text, timeZone, startTime) => {
  expect(eventTimeOf('2027-01-20', text, 1, { timeZone } as ReaderContext)).toMatchObject({ startTime })
})
