import { expect, it } from 'vitest'
import { periodOf } from '#tests/support/sites/seeded-folder'

const at = (time: string, offset?: string) => periodOf(new Date(`2027-03-10T${time}-08:00`), offset)

it('copies a seeded folder within one half hour', () => {
  expect(at('12:29:59')).toBe(at('12:00:00'))
  expect(at('12:30:00')).not.toBe(at('12:00:00'))
})

it('copies none from the sample’s previous day, however long the period', () => {
  expect(at('00:00:00')).not.toBe(periodOf(new Date('2027-03-09T23:59:59-08:00')))
})

it('copies none from an earlier run with the same `--date`', () => {
  expect(at('12:00:00', '+5000')).not.toBe(at('12:00:00', '+5060'))
})
