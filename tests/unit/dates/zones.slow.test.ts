import { rawTimeZones, timeZonesNames } from '@vvo/tzdb'
import { expect, it } from 'vitest'
import { matchesSuggestion } from '#components/ui/autocomplete-input.tsx'
import { cityOfTimeZone, currentZoneName } from '#lib/time/zone-cities'
import { parseTimeZoneInput, timeZone, zoneOptions } from '#lib/time/zone-input'
import { shortZoneName, zoneName } from '#lib/time/zone-names'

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
  ['Sydney', 'Australia/Sydney'],
  ['Tripoli', 'Africa/Tripoli'],
  ['Melbourne', 'Australia/Melbourne'],
  ['Australia/Victoria', 'Australia/Sydney'],
  ['Vancouver time', 'America/Vancouver'],
  ['Victoria, BC', 'America/Vancouver'],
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

it.each(['Mars/Olympus', '+05:30', 'GMT+2', 'gmt+5', 'UTC\u0000', '💥'])('rejects the zone %j', (typed) => {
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

it.each([
  ['Victoria', ['Hong Kong', 'Sydney', 'Vancouver']],
  ['san juan', ['Puerto Rico', 'America/Argentina/San Juan']],
  ['San Jose', ['Los Angeles', 'Costa Rica']],
])('asks which %j is meant', (typed, cities) => expect(parseTimeZoneInput(typed)).toEqual({ cities }))

it('accepts each suggestion when it is typed', () => {
  const words = rawTimeZones.flatMap((zone) => [
    ...zone.mainCities,
    zone.countryName,
    zone.abbreviation,
    zone.alternativeName,
  ])
  const repeated = new Set(words.filter((word, at) => words.indexOf(word) < at))
  const inErrors = [...repeated].map(parseTimeZoneInput).flatMap((read) => ('cities' in read ? read.cities : []))
  const inList = zoneOptions().flatMap(({ value, aliases = [] }) => [value.replaceAll('_', ' '), ...aliases])

  expect(inErrors.length).toBeGreaterThan(100)
  expect([...new Set([...inErrors, ...inList])].filter((typed) => !timeZone.safeParse(typed).success)).toEqual([])
})

it.each([
  ['America/Vancouver', 'Vancouver time', '(Vancouver)'],
  ['America/Edmonton', 'Edmonton time', '(Edmonton)'],
  ['America/Inuvik', 'Inuvik time', '(Inuvik)'],
  ['America/Winnipeg', 'Winnipeg time', '(Winnipeg)'],
  ['America/Tijuana', 'Pacific Time', 'PT'],
  ['America/Boise', 'Mountain Time', 'MT'],
  ['America/Toronto', 'Eastern Time', 'ET'],
])('gives %s the name of a US zone only if their clocks agree', (zone, long, short) => {
  expect([zoneName(zone), shortZoneName(zone)]).toEqual([long, short])
})

it.each([
  ['America/Sao_Paulo', 'São Paulo', 'sao paulo'],
  ['America/Bogota', 'Bogotá', 'bogota'],
  ['America/Asuncion', 'Asunción', 'asuncion'],
  ['America/Argentina/Tucuman', 'Tucumán', 'tucuman'],
  ['Europe/Chisinau', 'Chișinău', 'chisinau'],
])('writes the city of %s as %s, and finds it with or without accents', (zone, city, plain) => {
  const option = zoneOptions().find(({ value }) => value === zone)

  expect(cityOfTimeZone(zone)).toBe(city)
  expect(option?.label).toContain(`/${city}`)
  for (const typed of [city, plain]) {
    expect(parseTimeZoneInput(typed)).toEqual({ zone })
    expect(option && matchesSuggestion(option, typed)).toBe(true)
  }
})
