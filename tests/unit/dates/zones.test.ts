import { timeZonesNames } from '@vvo/tzdb'
import { expect, it } from 'vitest'
import { matchesSuggestion } from '#components/ui/autocomplete-input.tsx'
import { currentZoneName, zoneName } from '#lib/time/date-format'
import { parseTimeZoneInput, timeZone, zoneOptions } from '#lib/time/dates'

it.each([
  ['Europe/Kiev', 'Europe/Kyiv'],
  ['kiev', 'Europe/Kyiv'],
  ['Calcutta', 'Asia/Kolkata'],
  ['Asia/Saigon', 'Asia/Ho_Chi_Minh'],
  ['Rangoon', 'Asia/Yangon'],
  ['new york', 'America/New_York'],
  ['Sao Paulo', 'America/Sao_Paulo'],
  ['Munich', 'Europe/Berlin'],
  ['US/Eastern', 'America/New_York'],
  ['EST5EDT', 'America/New_York'],
  ['America/Detroit', 'America/Detroit'],
  ['Japan', 'Asia/Tokyo'],
  ['utc', 'UTC'],
  ['Etc/GMT+5', 'Etc/GMT+5'],
])('reads the zone %j as %s', (typed, zone) => expect(parseTimeZoneInput(typed)).toEqual({ zone }))

it.each([
  ['EST', 'New York City'],
  ['pst', 'Los Angeles'],
  ['GMT', 'London'],
  ['CET', 'Berlin'],
  ['Central European Time', 'Berlin'],
])('offers cities for %j, which is an hour off for half of the year', (typed, city) => {
  expect(parseTimeZoneInput(typed)).toEqual({ cities: expect.arrayContaining([city]) })
  expect(timeZone.safeParse(typed).error?.issues[0]?.message).toContain(city)
})

it.each(['Mars/Olympus', '+05:30', 'UTC\u0000', '💥'])('rejects the zone %j', (typed) => {
  expect(timeZone.safeParse(typed).error?.issues[0]?.message).toBe(
    'We don’t know that time zone. Choose a large city near you.',
  )
})

it('returns the current name for every zone of Node and browsers', () => {
  const named = Intl.supportedValuesOf('timeZone').map(currentZoneName)
  expect(named.filter((name) => name !== 'UTC' && !timeZonesNames.includes(name))).toEqual([])
  for (const zone of Intl.supportedValuesOf('timeZone')) expect(zoneName(currentZoneName(zone))).toBe(zoneName(zone))
})

it('offers each zone once, with its cities, old names and abbreviation', () => {
  const options = zoneOptions()
  expect(new Set(options.map(({ value }) => value)).size).toBe(options.length)
  const found = (typed: string) =>
    options.filter((option) => matchesSuggestion(option, typed)).map(({ value }) => value)
  expect(found('Kiev')).toEqual(['Europe/Kyiv'])
  expect(found('saigon')).toEqual(['Asia/Ho_Chi_Minh'])
  expect(found('san francisco')).toEqual(['America/Los_Angeles'])
  expect(found('EST')).toContain('America/New_York')
  for (const { value } of options) expect(parseTimeZoneInput(value)).toEqual({ zone: value })
})

it.each([
  ['Seattle', 'America/Los_Angeles'],
  ['bangalore', 'Asia/Kolkata'],
  ['Pacific Time', 'America/Los_Angeles'],
  ['Eastern Time', 'America/New_York'],
  ['Austin', 'America/Chicago'],
  ['dusseldorf', 'Europe/Berlin'],
])('suggests the zone of %j first, and reads it as typed', (typed, zone) => {
  for (const text of [typed, typed.slice(0, 7)])
    expect(zoneOptions().find((option) => matchesSuggestion(option, text))?.value).toBe(zone)
  expect(parseTimeZoneInput(typed)).toEqual({ zone })
})
