import { describe, expect, it } from 'vitest'
import { elapsedMinutesOf, topicMinutesText } from '#components/ui/topic-minutes.ts'
import { buildNotesDraftMarkdown } from '#domains/notes/text/rules'

const minute = 60_000
const part = (minutes: number) => ({ ms: minutes * minute })

describe('the minutes of topics', () => {
  it.each([
    [29, '< 1 min', 'less than a minute'],
    [80, '1 min', '1 minute'],
    [90, '2 min', '2 minutes'],
  ])('are those of the notes for topics of %d seconds', (seconds, inList, inNotes) => {
    const topic = { title: 'Tea', votes: null, spentMs: seconds * 1000, discussedOrder: 1, lines: [] }
    expect(topicMinutesText(topic.spentMs)).toBe(inList)
    expect(buildNotesDraftMarkdown([topic])).toContain(`*${inNotes}*`)
  })

  it('add up to the total', () => {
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
