import { expect, it } from 'vitest'
import { calendarOf, readFiles } from '#tests/support/text/imports'

/** A zone as Outlook defines it, with the days on which summer time begins and ends. */
function zoneOf(name: string, [winter, summer]: [string, string], [begins, ends]: [string, string]): string[] {
  const season = (kind: string, from: string, to: string, days: string) => [
    ...[`BEGIN:${kind}`, 'DTSTART:16010101T020000', `TZOFFSETFROM:${from}`, `TZOFFSETTO:${to}`],
    ...[`RRULE:FREQ=YEARLY;${days}`, `END:${kind}`],
  ]
  const seasons = [...season('STANDARD', summer, winter, ends), ...season('DAYLIGHT', winter, summer, begins)]
  return ['BEGIN:VTIMEZONE', `TZID:${name}`, ...seasons, 'END:VTIMEZONE']
}

const inUs: [string, string] = ['BYDAY=2SU;BYMONTH=3', 'BYDAY=1SU;BYMONTH=11']
const inEurope: [string, string] = ['BYDAY=-1SU;BYMONTH=3', 'BYDAY=-1SU;BYMONTH=10']
const [pacific, european, tokyo] = ['Pacific Standard Time', 'W. Europe Standard Time', 'Tokyo Standard Time']
const zones = [
  zoneOf(pacific, ['-0800', '-0700'], inUs),
  zoneOf(european, ['+0100', '+0200'], inEurope),
  zoneOf(tokyo, ['+0900', '+0900'], inUs),
  zoneOf('Customized Time Zone', ['+0100', '+0200'], inUs),
  zoneOf('EST5EDT', ['-0500', '-0400'], inUs),
]

const startOf = (zone: string, time: string) => (zone === 'UTC' ? `:${time}00Z` : `;TZID=${zone}:${time}00`)

/** @param time - such as 20260108T1800 */
function single(zone: string, time: string, uid = zone + time): string[] {
  return [`UID:${uid}`, `SUMMARY:Tea ${uid}`, 'LOCATION:The Pot', `DTSTART${startOf(zone, time)}`, 'DURATION:PT1H']
}

const weekly = (zone: string, time = '20260108T1800', end = '') => [...single(zone, time), `RRULE:FREQ=WEEKLY${end}`]

async function remarksOn(timeZone: string, ...events: string[][]): Promise<string[]> {
  const { problems } = await readFiles({ 'a.ics': calendarOf(...zones, ...events) }, { timeZone })
  return problems.map(({ message }) => message).filter((message) => message.includes('clocks'))
}

const naming = (fileZone: string, timeZone: string) =>
  expect.stringContaining(`This calendar uses “${fileZone}”, and we show it in ${timeZone}.`)

it.each([
  [pacific, 'America/Vancouver'],
  [pacific, 'America/Phoenix'],
  [european, 'America/New_York'],
  [tokyo, 'Europe/Berlin'],
  ['Customized Time Zone', 'Europe/Berlin'],
  ['EST5EDT', 'Europe/London'],
  ['UTC', 'Europe/Berlin'],
])('names both zones if a repeating event in %s changes its hour in %s', async (fileZone, timeZone) => {
  expect(await remarksOn(timeZone, weekly(fileZone))).toEqual([naming(fileZone, timeZone)])
})

it.each([
  [pacific, 'America/Los_Angeles'],
  [pacific, 'America/New_York'],
  [european, 'Europe/London'],
  [tokyo, 'Asia/Kolkata'],
  ['UTC', 'America/Phoenix'],
  // These events keep their zone, or are read in ours.
  ['Europe/Berlin', 'America/New_York'],
  ['Unknown Time', 'America/New_York'],
])('says nothing if a repeating event in %s keeps its hour for a site in %s', async (fileZone, timeZone) => {
  expect(await remarksOn(timeZone, weekly(fileZone))).toEqual([])
})

it.each([tokyo, 'UTC'])('names both zones for single events at one hour in %s', async (zone) => {
  const events = ['20260108T1800', '20260709T1800'].map((time) => single(zone, time))
  expect(await remarksOn('Europe/Berlin', ...events)).toEqual([naming(zone, 'Europe/Berlin')])
})

it.each([tokyo, 'UTC'])('says nothing if the file’s own hour changes in %s', async (zone) => {
  const events = ['20260108T1800', '20260709T1900'].map((time) => single(zone, time))
  expect(await remarksOn('Europe/Berlin', ...events)).toEqual([])
})

it('says nothing about events at 18:00 and 19:00 in Berlin that were exported in UTC', async () => {
  const times = ['20260108T1700', '20260115T1800', '20260709T1600', '20260716T1700']
  expect(await remarksOn('Europe/Berlin', ...times.map((time) => single('UTC', time)))).toEqual([])
})

it('notices a changing hour among events at other hours', async () => {
  const others = (zone: string) => [single(zone, '20260110T1900'), single(zone, '20260711T1700')]
  for (const zone of [tokyo, 'UTC'])
    expect(await remarksOn('Europe/Berlin', weekly(zone), ...others(zone))).toEqual([naming(zone, 'Europe/Berlin')])
})

it('says nothing if the only date at another hour is left out or moved back', async () => {
  const main = weekly('UTC', '20260319T1800', ';COUNT=3')
  const movedBack = [...single('UTC', '20260402T1700', 'UTC20260319T1800'), 'RECURRENCE-ID:20260402T180000Z']

  expect(await remarksOn('Europe/Berlin', main)).toHaveLength(1)
  expect(await remarksOn('Europe/Berlin', [...main, 'EXDATE:20260402T180000Z'])).toEqual([])
  expect(await remarksOn('Europe/Berlin', main, movedBack)).toEqual([])
})

it('makes one remark for each pair of zones', async () => {
  const events = [weekly(tokyo), weekly(tokyo, '20260109T1200'), weekly('UTC'), weekly('Etc/UTC', '20260109T1200')]
  expect(await remarksOn('Europe/Berlin', ...events)).toEqual([
    naming(tokyo, 'Europe/Berlin'),
    naming('UTC', 'Europe/Berlin'),
  ])
})

it('names the zone that the calendar declares, and imports the times as they are written', async () => {
  const calendar = calendarOf(weekly('UTC', '20260326T1800', ';COUNT=2'))
  const { all, said } = await readFiles({
    'a.ics': calendar.replace('VERSION:2.0', 'VERSION:2.0\r\nX-WR-TIMEZONE:Europe/Berlin'),
  })

  expect(said).toEqual([naming('UTC', 'Europe/Berlin')])
  expect(all('event').map(({ startTime }) => startTime)).toEqual(['19:00', '20:00'])
})
