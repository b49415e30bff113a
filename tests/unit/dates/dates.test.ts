import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { formatDay, formatEventTime, formatTime, formatTimeInput, formatTimestamp } from '#lib/time/date-format'
import { clockChangeError, isValidDateString, localTimeToInstant } from '#lib/time/dates'
import { formatLocalDateTimeRange } from '#lib/time/local-format'
import { isTimeZone } from '#lib/time/zone-input'
import { shortZoneName, zoneName } from '#lib/time/zone-names'

const instant = (date: string, time: string | null, timeZone: string) => {
  const at = localTimeToInstant({ date, time, timeZone })
  return at === 'gap' ? at : at.toISOString()
}
const pacific = 'America/Los_Angeles'

describe('the instant of a local time', () => {
  it.each([
    ['2026-12-10', '18:00', pacific, '2026-12-11T02:00:00.000Z'],
    ['2026-07-09', '18:00', pacific, '2026-07-10T01:00:00.000Z'],
    ['2026-12-10', '18:00', 'Asia/Kolkata', '2026-12-10T12:30:00.000Z'],
    ['2026-12-10', '18:00', 'UTC', '2026-12-10T18:00:00.000Z'],
    // Clocks jump from 2:00 to 3:00.
    ['2026-03-08', '02:30', pacific, 'gap'],
    ['2026-03-08', '01:59', pacific, '2026-03-08T09:59:00.000Z'],
    ['2026-03-08', '03:00', pacific, '2026-03-08T10:00:00.000Z'],
    // 1:30 occurs twice; the first counts.
    ['2026-11-01', '01:30', pacific, '2026-11-01T08:30:00.000Z'],
    // Daylight saving time of half an hour.
    ['2026-10-04', '02:15', 'Australia/Lord_Howe', 'gap'],
    ['2026-10-04', '02:30', 'Australia/Lord_Howe', '2026-10-03T15:30:00.000Z'],
  ])('%s %s in %s: %s', (date, time, zone, expected) => expect(instant(date, time, zone)).toBe(expected))

  it('stays on its date without a time, even if midnight is skipped', () => {
    expect(instant('2026-12-10', null, pacific)).toBe('2026-12-10T08:00:00.000Z')
    for (const [date, zone, day] of [
      ['2026-03-29', 'Asia/Beirut', 'Sunday, March 29, 2026'],
      ['2018-11-04', 'America/Sao_Paulo', 'Sunday, November 4, 2018'],
    ] as const) {
      const at = localTimeToInstant({ date, time: null, timeZone: zone })
      expect(at === 'gap' ? at : formatDay(at, zone)).toBe(day)
      expect(instant(date, '00:30', zone)).toBe('gap')
    }
  })

  it('converts back to the local time, unless clocks skip it', async () => {
    const hours = fc.tuple(fc.integer({ min: 0, max: 23 }), fc.integer({ min: 0, max: 59 }))
    const zones = fc.constantFrom(pacific, 'Europe/Copenhagen', 'Asia/Kathmandu', 'Australia/Lord_Howe', 'Pacific/Apia')
    const days = fc.date({ min: new Date('2020-01-01'), max: new Date('2035-01-01'), noInvalidDate: true })
    await fc.assert(
      fc.property(days, hours, zones, (day, [hour, minute], timeZone) => {
        const date = day.toISOString().slice(0, 10)
        const time = `${String(hour).padStart(2, '0')}:${String(minute).padStart(2, '0')}`
        const at = localTimeToInstant({ date, time, timeZone })
        if (at !== 'gap') expect(formatTimeInput(at, timeZone)).toBe(time)
      }),
    )
  })
})

it.each([
  [pacific, '2027-03-14', '02:30', 'Clocks skip 2:30 AM on Sunday, March 14, 2027. Choose 1:30 AM or 3:30 AM.'],
  [
    pacific,
    '2027-11-07',
    '01:30',
    '1:30 AM comes twice on Sunday, November 7, 2027: as 1:30 AM PDT, then as 1:30 AM PST.',
  ],
  ['Europe/Berlin', '2027-10-31', '02:00', 'as 2:00 AM CEST, then as 2:00 AM CET. Choose another time.'],
  ['Africa/Cairo', '2027-04-30', '00:15', 'Choose 11:15 PM the day before or 1:15 AM.'],
  [pacific, '2027-03-14', '01:59', null],
  [pacific, '2027-03-14', '03:00', null],
  [pacific, '2027-11-07', '02:00', null],
  ['UTC', '2027-03-14', '02:30', null],
])('names both times that could be meant when clocks change in %s on %s at %s', (timeZone, date, time, words) => {
  const said = clockChangeError({ date, time, timeZone })?.replaceAll('\u00a0', ' ') ?? null
  if (words === null) expect(said).toBeNull()
  else expect(said).toContain(words)
})

it.each([
  ['2026-12-10', true],
  ['2028-02-29', true],
  ['2026-02-29', false],
  ['2026-13-01', false],
  ['2026-1-1', false],
  ['0000-01-01', false],
  ['9999-01-01', false],
  ['2026-12-10T00:00', false],
  ['', false],
])('knows whether the date %j exists: %s', (date, exists) => expect(isValidDateString(date)).toBe(exists))

it.each([
  [pacific, true],
  ['America/Argentina/Buenos_Aires', true],
  ['UTC', true],
  ['Etc/GMT+5', true],
  ['+05:30', false],
  ['Mars/Olympus', false],
  ['', false],
  [`${pacific}\u0000`, false],
])('knows whether %j is a time zone: %s', (zone, known) => expect(isTimeZone(zone)).toBe(known))

describe('the time of an event', () => {
  const startsAt = new Date('2026-12-11T02:00:00Z')
  const hour = { startsAt, endsAt: new Date('2026-12-11T03:00:00Z'), timeZone: pacific, hasTime: true }
  const night = { ...hour, endsAt: new Date('2026-12-11T09:00:00Z') }

  it('reads like a US invite', () => {
    expect(formatEventTime(hour, 'h12')).toBe('Thursday, December 10, 6:00 – 7:00\u00a0PM PT')
    expect(formatEventTime(hour, 'h12', true)).toBe('Thursday, December 10, 2026, 6:00 – 7:00\u00a0PM PT')
  })

  it('has a 24-hour form', () => {
    expect(formatEventTime(hour, 'h23')).toBe('Thursday, December 10, 18:00 – 19:00 PT')
  })

  it('is only a day without a recorded hour', () => {
    expect(formatEventTime({ ...hour, hasTime: false }, 'h12', true)).toBe('Thursday, December 10, 2026')
  })

  it('names AM and PM twice if both occur, and the second day if it differs', () => {
    const noon = { ...hour, startsAt: new Date('2026-12-10T19:30:00Z'), endsAt: new Date('2026-12-10T20:30:00Z') }
    expect(formatEventTime(noon, 'h12')).toBe('Thursday, December 10, 11:30\u00a0AM – 12:30\u00a0PM PT')
    expect(formatEventTime(night, 'h12')).toBe(
      'Thursday, December 10, 6:00\u00a0PM – Friday, December 11, 1:00\u00a0AM PT',
    )
    expect(formatLocalDateTimeRange(startsAt, night.endsAt, 'h23')).toBe('Friday, December 11, 02:00 – 09:00')
  })
})

it('writes midnight as 12:00 AM or 00:00, not 24:00', () => {
  const midnight = new Date('2026-12-11T08:00:00Z')
  expect(formatTime(midnight, pacific, 'h12')).toBe('12:00\u00a0AM')
  expect(formatTime(midnight, pacific, 'h23')).toBe('00:00')
  expect(formatTimestamp(midnight, pacific, 'h12')).toBe('Fri, Dec 11, 2026, 12:00\u00a0AM')
  expect(formatTimestamp(midnight, pacific, null)).toBe('Fri, Dec 11, 2026')
})

it.each([
  [pacific, 'Pacific Time', 'PT'],
  ['America/New_York', 'Eastern Time', 'ET'],
  ['Europe/Berlin', 'Central European Time', '(Berlin)'],
  ['Asia/Calcutta', 'India Standard Time', '(Kolkata)'],
  ['UTC', 'Coordinated Universal Time', 'UTC'],
  ['Etc/GMT+5', 'GMT-05:00', 'GMT-5'],
])('names the zone %s %s or %s', (zone, long, short) => {
  expect(zoneName(zone)).toBe(long)
  expect(shortZoneName(zone)).toBe(short)
})
