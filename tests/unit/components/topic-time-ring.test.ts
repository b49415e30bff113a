import { describe, expect, it } from 'vitest'
import { elapsedMinutesOf, ringArcsOf, topicMinutesText } from '#components/ui/topic-time-ring.tsx'
import { buildNotesDraftMarkdown } from '#lib/notes/text/rules'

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
  it.each([
    [29, '< 1 min', 'less than a minute'],
    [80, '1 min', '1 minute'],
    [90, '2 min', '2 minutes'],
  ])('are those of the notes for topics of %d seconds', (seconds, inList, inNotes) => {
    const topic = { title: 'Tea', votes: null, spentMs: seconds * 1000, discussedOrder: 1, lines: [] }
    expect(topicMinutesText(topic.spentMs)).toBe(inList)
    expect(buildNotesDraftMarkdown([topic])).toContain(`*${inNotes}*`)
  })

  it('add up to the total inside', () => {
    expect(elapsedMinutesOf([part(1.4), part(1.4)])).toBe(2)
    expect(elapsedMinutesOf([part(1.5), part(1.5), part(1.5)])).toBe(6)
    expect(elapsedMinutesOf([])).toBe(0)
  })
})

it('counts the minutes of parallel tables once, after those before the split', () => {
  const at = (table: number, minutes: number) => ({ ...part(minutes), table })
  expect(elapsedMinutesOf([part(5), at(1, 5), at(2, 8), at(1, 7), at(3, 10)])).toBe(17)
  expect(elapsedMinutesOf([part(5), part(8)])).toBe(13)
  expect(elapsedMinutesOf([part(0.2), part(0.2), part(0.2)])).toBe(1)
})
