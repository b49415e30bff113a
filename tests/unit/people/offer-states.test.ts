import { expect, it } from 'vitest'
import { offerStateOf, storedStates } from '#domains/people/offers/rules-states'
import { offerChange, offerListQuery } from '#domains/people/offers/schema'
import { offerStates } from '#domains/people/offers/view'

const id = '4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11'
const plain = { planned: false, declined: false }

it.each([
  ['new', 'new'],
  ['answered', 'talking'],
  ['closed', 'done'],
] as const)('reads the stored state %s as %s', (state, now) => {
  expect(offerStateOf({ state, ...plain })).toBe(now)
})

it.each(offerStates)('reads %s as it was stored, whatever the other columns say', (state) => {
  for (const planned of [true, false])
    for (const declined of [true, false])
      expect(offerStateOf({ planned, declined, ...storedStates[state] })).toBe(state)
})

it('ignores an unknown state in a link, and refuses it in a form', () => {
  expect(offerListQuery.parse({ state: 'lost', page: '-1' })).toMatchObject({ state: 'new', page: 1 })
  expect(offerChange.safeParse({ id, state: 'lost' }).success).toBe(false)
})
