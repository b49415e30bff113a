import { describe, expect, it } from 'vitest'
import { elapsedMinutesOf, ringArcsOf, roundToWholeMinutes } from '#components/ui/topic-time-ring.tsx'

const minute = 60_000
const part = (minutes: number, extensions = 0) => ({ label: 'x', ms: minutes * minute, extensions })

describe("the ring of an event's hour", () => {
  it('gives each topic an arc in proportion to its minutes, in order', () => {
    const arcs = ringArcsOf([part(15), part(30)], 60 * minute)
    expect(arcs.map(({ from, length }) => [from, length])).toEqual([
      [0, 244],
      [250, 494],
    ])
  })

  it('is exactly full if the discussion took longer than an hour', () => {
    const arcs = ringArcsOf([part(50), part(50)], 60 * minute)
    expect(arcs.at(-1)).toMatchObject({ from: 500, length: 494 })
  })

  it('marks each extension with a notch in the arc', () => {
    const [arc] = ringArcsOf([part(30, 2)], 60 * minute)
    expect(arc?.notches).toEqual([165, 329])
  })

  it.each([0, 1, 400])('has no negative length for a topic of %d ms', (ms) => {
    const [arc] = ringArcsOf([{ label: 'x', ms, extensions: 0 }], 60 * minute)
    expect(arc?.length).toBeGreaterThanOrEqual(0)
  })

  it('supports events without any discussion time', () => {
    expect(ringArcsOf([], 0)).toEqual([])
    expect(ringArcsOf([part(0)], 0)).toEqual([{ from: 0, length: 0, notches: [] }])
  })
})

describe('minutes beside the ring', () => {
  const minutesOf = (...seconds: number[]) => roundToWholeMinutes(seconds.map((each) => ({ ms: each * 1000 })))
  it('add up to the total inside', () => {
    expect(minutesOf(50, 155, 40)).toEqual([1, 2, 1])
    expect(minutesOf(90, 90, 90)).toEqual([2, 2, 1])
    expect(minutesOf(300, 180, 60)).toEqual([5, 3, 1])
  })
  it('are at least one per topic', () => {
    expect(minutesOf(10, 10, 10)).toEqual([1, 1, 1])
    expect(minutesOf()).toEqual([])
  })
})

it('counts the minutes of parallel tables once, after those before the split', () => {
  const at = (table: number, minutes: number) => ({ ...part(minutes), table })
  expect(elapsedMinutesOf([part(5), at(1, 5), at(2, 8), at(1, 7), at(3, 10)])).toBe(17)
  expect(elapsedMinutesOf([part(5), part(8)])).toBe(13)
  expect(elapsedMinutesOf([part(0.2), part(0.2), part(0.2)])).toBe(1)
})
