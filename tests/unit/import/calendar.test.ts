import { expect, it } from 'vitest'
import { calendarOf, readFiles } from '#tests/support/text/imports'

const read = (...events: string[][]) => readFiles({ 'a.ics': calendarOf(...events) })
const tea = ['UID:tea', 'SUMMARY:Tea', 'LOCATION:The Pot, Berlin']
const berlin = (name: string, time: string) => `${name};TZID=Europe/Berlin:${time}00`
const from = (day: string) => [...tea, berlin('DTSTART', `${day}T1800`), 'DURATION:PT2H']

it('keeps the local time of a repeating event when the clocks change, with its changed and missing dates', async () => {
  const { all } = await read(
    [...from('20240321'), 'RRULE:FREQ=WEEKLY;UNTIL=20240418T160000Z', 'EXDATE:20240404T160000Z'],
    [...tea, berlin('RECURRENCE-ID', '20240328T1800'), berlin('DTSTART', '20240329T1900'), 'DURATION:PT1H'],
    [...from('20240411'), berlin('RECURRENCE-ID', '20240411T1800'), 'STATUS:CANCELLED'],
  )
  expect(all('series')).toEqual([])
  expect(all('event')).toMatchObject([
    { date: '2024-03-21', startTime: '18:00', endTime: '20:00', timeZone: 'Europe/Berlin', place: 'The Pot, Berlin' },
    { date: '2024-03-29', startTime: '19:00' },
    { date: '2024-04-11', status: 'cancelled' },
    { date: '2024-04-18', startTime: '18:00' },
  ])
})

it.each(['FREQ=MONTHLY;BYDAY=2TH', 'FREQ=MONTHLY;BYDAY=TH;BYSETPOS=2'])(
  'makes a series of the endless rule %s',
  async (rule) => {
    const { all } = await read([...from('20250508'), `RRULE:${rule}`, berlin('EXDATE', '20250710T1800')])
    expect(all('series')).toMatchObject([
      { pattern: { repeat: 'second', weekday: 'TH', until: null }, skipped: ['2025-07-10'] },
    ])
    expect(all('event').map(({ date }) => date)).toEqual(['2025-05-08', '2025-06-12', '2025-08-14', '2025-09-11'])
  },
)

it('ends a series after its count', async () => {
  const { all } = await read([...from('20250605'), 'RRULE:FREQ=WEEKLY;INTERVAL=2;COUNT=5'])
  expect(all('series')).toMatchObject([{ pattern: { repeat: 'two-weekly', until: '2025-07-31' } }])
})

it.each([
  ['FREQ=MONTHLY;BYMONTHDAY=15', 13, 'up to June 2, 2026'],
  ['FREQ=SECONDLY', 0, 'more often than daily'],
  ['FREQ=DAILY;COUNT=999999999', 0, 'more than 2,000 dates'],
  ['FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30', 1, ''],
  ['FREQ=OFTEN', 0, 'left it out'],
])('comes to an end with %s', async (rule, count, remark) => {
  const { found, said } = await read(
    [...from('20250515'), `RRULE:${rule}`],
    ['UID:b', 'DTSTART:20200101', 'LOCATION:Here'],
  )
  expect([found.events - 1, said.join()]).toEqual([count, expect.stringContaining(remark)])
})

it('reads Outlook’s own zones', async () => {
  const zone = ['BEGIN:VTIMEZONE', 'TZID:Tokyo Standard Time', 'BEGIN:STANDARD', 'DTSTART:16010101T000000']
  const { all, questions } = await read(
    [...zone, 'TZOFFSETFROM:+0900', 'TZOFFSETTO:+0900', 'END:STANDARD', 'END:VTIMEZONE'],
    [...tea, 'DTSTART;TZID="Tokyo Standard Time":20240302T080000', 'DURATION:PT1H'],
  )
  expect([all('event'), questions]).toMatchObject([[{ date: '2024-03-01', startTime: '23:00', timeZone: 'UTC' }], []])
})

it('asks for the zone of a time without one', async () => {
  expect((await read([...tea, 'DTSTART:20240302T180000'])).questions).toMatchObject([{ name: 'timeZone', line: 3 }])
})

it('keeps the way into a call out of the public text', async () => {
  const description = 'DESCRIPTION:Bring <b>tea</b><br>https://us02.zoom.us/j/1?pwd=a_b_<br>Passcode: 77'
  const { all } = await read(['UID:a', 'SUMMARY:Tea', 'DTSTART:20240302T180000Z', description])
  expect(all('event')).toMatchObject([
    {
      mode: 'online',
      summary: 'Bring **tea**',
      joinUrl: 'https://us02.zoom.us/j/1?pwd=a_b_',
      joinDetails: expect.stringContaining('77'),
    },
  ])
})

it.each([
  ['is private', ['DTSTART:20240302', 'CLASS:PRIVATE'], { status: 'draft' }],
  ['has no time', ['DTSTART;VALUE=DATE:20260302'], { status: 'draft' }],
  [
    'lasts several days',
    ['DTSTART;VALUE=DATE:20240302', 'DTEND;VALUE=DATE:20240305'],
    { date: '2024-03-02', summary: 'Until March 4, 2024.' },
  ],
])('says what it does with an event that %s', async (remark, lines, event) => {
  const { all, said } = await read([...tea, ...lines])
  expect([all('event'), said]).toMatchObject([[event], [expect.stringContaining(remark)]])
})

it('names the line of a damaged or cut-off event, and keeps the others', async () => {
  const text = calendarOf(from('20240302'), ['UID:b', 'no colon'], ['UID:c']).replace(/END:VEVENT\r\nEND:VCALENDAR/, '')
  const { found, problems } = await readFiles({ 'a.ics': text })
  expect([found.events, problems.map(({ line }) => line)]).toEqual([1, [10, 14]])
})

it('joins a line that was wrapped within a character', async () => {
  const text = Buffer.from(calendarOf(['SUMMARY:Café', 'DTSTART:20240302']))
    .toString('latin1')
    .replace('\xC3', '\xC3\r\n ')
  expect((await readFiles({ 'a.ics': Buffer.from(text, 'latin1') })).all('event')).toMatchObject([{ title: 'Café' }])
})

it('reads an event whose saved address has iCloud’s bare line breaks', async () => {
  const saved = 'X-APPLE-STRUCTURED-LOCATION;VALUE=URI;X-TITLE=The Pot\nMain Street 5\nBerlin:geo:52.5,13.4'
  expect((await read([saved, ...from('20240302')])).all('event')).toMatchObject([{ title: 'Tea' }])
})
