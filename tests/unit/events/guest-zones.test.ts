import { expect, it } from 'vitest'
import {
  describeStartForGuests,
  describeStartsForGuests,
  type ZoneCount,
} from '#domains/events/changes/rules-time-zones'

const [berlin, tokyo, pacific] = ['Europe/Berlin', 'Asia/Tokyo', 'America/Los_Angeles']
const noon = { startsAt: new Date('2098-01-15T20:00:00Z'), timeZone: pacific }
const say = (zones: Record<string, number>, start = noon, hourCycle: 'h12' | 'h23' = 'h12') => {
  const counts: ZoneCount[] = Object.entries(zones).map(([timeZone, guests]) => ({ timeZone, guests }))
  return describeStartForGuests(start, counts, hourCycle)?.map((line) => line.replaceAll('\u00a0', ' ')) ?? null
}

it('says when an event starts for its guests, most guests first, and for whom it is at night', () => {
  expect(say({ [tokyo]: 2, [berlin]: 12 })).toEqual([
    '9:00 PM in Berlin for 12 guests, the next day 5:00 AM in Tokyo for 2.',
    'That’s at night for 2 guests.',
  ])
  expect(say({ [tokyo]: 1 }, noon, 'h23')).toEqual([
    'The next day 05:00 in Tokyo for 1 guest.',
    'That’s at night for 1 guest.',
  ])
  const inTokyo = { startsAt: new Date('2098-01-15T01:00:00Z'), timeZone: tokyo }
  expect(say({ [pacific]: 3 }, inTokyo)).toEqual(['The day before 5:00 PM in Los Angeles for 3 guests.'])
})

it('says nothing if clocks show the same time for all guests, unless it is at night', () => {
  expect(say({})).toBeNull()
  expect(say({ [pacific]: 5, 'America/Tijuana': 1 })).toBeNull()
  const late = { startsAt: new Date('2098-01-16T06:00:00Z'), timeZone: pacific }
  expect(say({ [pacific]: 5 }, late)).toEqual([
    '10:00 PM in Los Angeles for 5 guests.',
    'That’s at night for 5 guests.',
  ])
  const early = { startsAt: new Date('2098-01-15T15:00:00Z'), timeZone: pacific }
  expect(say({ [pacific]: 5 }, early)).toBeNull()
})

it('names five zones, counts the others, and knows former names', () => {
  const zones = {
    'Europe/Kiev': 4,
    'Europe/Kyiv': 4,
    [berlin]: 7,
    'Europe/Paris': 6,
    'Europe/Rome': 5,
    'Europe/Oslo': 4,
  }
  expect(say({ ...zones, 'Europe/Madrid': 2, 'Europe/Vienna': 1 })?.[0]).toBe(
    '10:00 PM in Kyiv for 8 guests, 9:00 PM in Berlin for 7, 9:00 PM in Paris for 6, 9:00 PM in Rome for 5, ' +
      '9:00 PM in Oslo for 4, and other time zones for 3.',
  )
})

it('says once what several new starts mean if it is the same for their guests', () => {
  const zones = [{ timeZone: berlin, guests: 2 }]
  const at = (startsAt: string) => ({ startsAt: new Date(startsAt), timeZone: pacific, zones })
  // On March 13, clocks have changed in Los Angeles, but not in Berlin.
  const starts = [at('2098-01-09T20:00:00Z'), at('2098-02-13T20:00:00Z'), at('2098-03-13T19:00:00Z')]
  const quiet = { ...at('2098-04-10T19:00:00Z'), zones: [] }
  expect(describeStartsForGuests([...starts, quiet], 'h23')).toEqual([
    { startsAt: ['2098-01-09T20:00:00.000Z', '2098-02-13T20:00:00.000Z'], forGuests: '21:00 in Berlin for 2 guests.' },
    { startsAt: ['2098-03-13T19:00:00.000Z'], forGuests: '20:00 in Berlin for 2 guests.' },
  ])
})
