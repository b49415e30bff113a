import { expect, it } from 'vitest'
import { formatViewerTime } from '#lib/time/date-format'
import { cityOfTimeZone } from '#lib/time/zone-cities'

const start = '2026-12-11T02:00:00Z'
const end = '2026-12-11T03:00:00Z'
const pacific = 'America/Los_Angeles'

it('gives a reader in another zone their own day and time', () => {
  expect(formatViewerTime(start, end, pacific, 'Europe/Berlin', 'h23')).toBe(
    'Your time: Friday, December 11, 03:00 – 04:00 (Berlin)',
  )
  expect(formatViewerTime(start, end, pacific, 'Asia/Saigon', 'h12')).toBe(
    'Your time: Friday, December 11, 9:00 – 10:00\u00a0AM (Ho Chi Minh)',
  )
})

it('is null if clocks show the same time, even under another zone name', () => {
  expect(formatViewerTime(start, end, pacific, pacific, 'h12')).toBeNull()
  expect(formatViewerTime(start, end, pacific, 'America/Tijuana', 'h12')).toBeNull()
})

it('is not null if the same clock time is on another day', () => {
  expect(formatViewerTime(start, end, 'Pacific/Honolulu', 'Pacific/Kiritimati', 'h12')).toContain('Friday, December 11')
})

it('names a zone by the current name of its city', () => {
  expect(cityOfTimeZone('Europe/Kiev')).toBe('Kyiv')
  expect(cityOfTimeZone('Asia/Calcutta')).toBe('Kolkata')
  expect(cityOfTimeZone('America/Argentina/Buenos_Aires')).toBe('Buenos Aires')
  expect(cityOfTimeZone('UTC')).toBe('UTC')
})
