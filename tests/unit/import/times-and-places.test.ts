import { expect, it } from 'vitest'
import { findTimes } from '#domains/import/find-dates-and-times'
import { readFiles } from '#tests/support/text/imports'

function timesIn(line: string): string {
  const { start, end, offset } = findTimes(line, '2021-03-16') ?? {}
  return [start, end && `to ${end}`, offset].filter(Boolean).join(' ')
}

async function meetingWith(fields: string) {
  const text = `---\ntitle: Tea meetup\n${fields}\n---\n\n## Kettles\n\n- Hot.\n`
  const { all } = await readFiles({ '2021-03-16.md': text }, { timeZone: 'America/Toronto' })
  return all('event')[0]
}

it.each([
  ['Thursday 23. May 2013, 19:00', '19:00'],
  ['Thursday 23, 19:00', '19:00'],
  ['Thursday 23 - 7pm', '19:00'],
  ['Thursday 6:30-7:15 PM', '18:30 to 19:15'],
  ['Thursday, March 6 - 7:00 PM', '19:00'],
  ['May 23 - 19:00 - 21:00', '19:00 to 21:00'],
  ['23. Mai 2013 - 19 Uhr', '19:00'],
  ['7pm - 6 March', '19:00'],
  ['3/6 - 7pm', '19:00'],
  ['Meetup #12 - 7pm', '19:00'],
  ['at 5 Main Street, 7pm', '19:00'],
  ['(UTC-04:00) 19:00', '19:00'],
])('takes no other number in “%s” for an hour', (line, times) => {
  expect(timesIn(line)).toBe(times)
})

it.each([
  ['2021-03-16T12:00:00-4:00', '12:00 -04:00'],
  ['2021-03-16T12:00-4:00', '12:00 -04:00'],
  ['2021-03-16 12:00:00 -04', '12:00 -04:00'],
  ['2021-03-16 9:00:00 -04:00', '09:00 -04:00'],
  ['2021-03-16 18:00 -04:00', '18:00 -04:00'],
  ['2021-03-16T12:00:00+5:30', '12:00 +05:30'],
  ['2021-03-16T12:00:00.000Z', '12:00 +00:00'],
  ['19:00 (UTC-4:00)', '19:00 -04:00'],
])('reads the UTC offset of “%s”', (line, times) => {
  expect(timesIn(line)).toBe(times)
})

it.each([
  ['18:00:00-20:00', '18:00 to 20:00'],
  ['09:00:00-11:00:00', '09:00 to 11:00'],
  ['06:00:00-7:00 PM', '18:00 to 19:00'],
  ['2021-03-16 22:00-02:00', '22:00 to 02:00'],
  ['2021-03-16T18:00/2021-03-16T20:00', '18:00 to 20:00'],
  ['6 March 6-8pm', '18:00 to 20:00'],
  ['23.Mai 19-21 Uhr', '19:00 to 21:00'],
  ['March 6, 2024 6pm - March 6, 2024 8pm', '18:00 to 20:00'],
])('reads the end of “%s”', (line, times) => {
  expect(timesIn(line)).toBe(times)
})

it('gives a meeting the usual hour if its offset has one digit', async () => {
  expect(await meetingWith('date: 2021-03-16T12:00:00-4:00')).toMatchObject({ startTime: '12:00', endTime: '13:00' })
})

it.each([
  ['**Mill**, [Elm Street 4](https://maps.google.com/?q=Elm), _upstairs_', 'Mill, Elm Street 4, upstairs'],
  ['<b>Mill</b><br>Elm Street 4', 'Mill, Elm Street 4'],
  ['1. Stock, C* Hall, room_2', '1. Stock, C* Hall, room_2'],
])('reads the venue “%s” as plain text', async (venue, place) => {
  expect(await meetingWith(`venue: "${venue}"`)).toMatchObject({ place, mode: 'in-person' })
})

it('keeps the call that a venue links to', async () => {
  const meeting = await meetingWith('venue: "[Zoom](https://zoom.us/j/123456789)"')

  expect(meeting).toMatchObject({ mode: 'online', place: undefined, joinUrl: 'https://zoom.us/j/123456789' })
})

it.each([
  ['19.30 Uhr', '19:30'],
  ['18.30 - 20.00 Uhr', '18:30 to 20:00'],
  ['18.30 - 20 Uhr', '18:30 to 20:00'],
  ['23.05.2024, 19.30 Uhr', '19:30'],
  ['19:00h', '19:00'],
  ['19h30 - 21h00', '19:30 to 21:00'],
])('reads “%s” as a time', (line, times) => {
  expect(timesIn(line)).toBe(times)
})
