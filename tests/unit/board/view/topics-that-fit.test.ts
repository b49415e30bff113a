import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { estimateTopicsFittingInTime, expectedMsPerTopic, type Queue } from '#domains/board/view/topic-time-estimates'
import { viewBoard } from '#domains/board/view/view'
import { act, by, discussingTea, minutes, noon, seconds } from '#tests/unit/board/boards'

type Topic = Queue['topics'][number]
const settings = { ladder: [300, 240] }
const open = (id: string): Topic => ({ id, status: 'open', spentMs: 0 })
const discussed = (id: string, took: number): Topic => ({ id, status: 'discussed', spentMs: minutes(took) })
const queue = (...topics: Topic[]): Queue => ({ topics, current: null, settings })
const waiting = ['a', 'b', 'c', 'd'].map(open)
/** Topic x is being discussed: minutes spent so far, and minutes left on its clock. */
const talking = (spent: number, left: number, topics: Topic[]): Queue => ({
  settings,
  topics: [{ id: 'x', status: 'discussing', spentMs: 0 }, ...topics],
  current: {
    topicId: 'x',
    timebox: { id: 'box', number: 1, lengthMs: minutes(5), endsAt: noon + minutes(left), leftMs: null },
    clockStartedAt: noon - minutes(spent),
    roundId: null,
  },
})

describe('the expected time per topic', () => {
  it('comes from the ladder, and from the mean once topics have been discussed', () => {
    expect(expectedMsPerTopic(queue(...waiting))).toBe(minutes(7))
    expect(expectedMsPerTopic(queue(discussed('x', 4), discussed('y', 10), open('a')))).toBe(minutes(7))
    expect(expectedMsPerTopic(queue(discussed('x', 12), discussed('nothing', 0)))).toBe(minutes(12))
    expect(expectedMsPerTopic({ topics: [], settings: { ladder: [300] } })).toBe(minutes(7.5))
  })
})

describe('the finish line', () => {
  it('is below the last topic that fits completely', () => {
    const fits = (min: number) => estimateTopicsFittingInTime(queue(...waiting), noon, noon + minutes(min))?.fits
    expect(fits(21)).toEqual(['a', 'b', 'c'])
    expect(fits(20)).toEqual(['a', 'b'])
    expect(fits(6)).toEqual([])
    expect(fits(600)).toEqual(['a', 'b', 'c', 'd'])
  })

  it('first counts the current topic: the time left on its clock, and at least the expected time', () => {
    const fits = (spent: number, left: number) =>
      estimateTopicsFittingInTime(talking(spent, left, [discussed('y', 8), ...waiting]), noon, noon + minutes(15))?.fits
        .length
    expect(fits(0, 5)).toBe(0) // it needs eight minutes, so seven are left
    expect(fits(5, 3)).toBe(1)
    expect(fits(1, 9)).toBe(0)
    expect(fits(20, 1)).toBe(1)
    expect(fits(30, -3)).toBe(1)
  })

  it('leaves out hidden topics, and counts open ones', () => {
    const hidden: Topic = { ...open('h'), hidden: true }
    const line = estimateTopicsFittingInTime(queue(hidden, ...waiting), noon, noon + minutes(8))
    expect(line).toEqual({ fits: ['a'], waiting: 4, perTopicMs: minutes(7) })
  })

  it('shows that nothing fits after the end, and is missing long before or after the meeting, or without an end time', () => {
    const at = (min: number) => estimateTopicsFittingInTime(queue(...waiting), noon, noon + minutes(min))
    expect(at(-30)?.fits).toEqual([])
    expect(at(13 * 60)).toBeNull()
    expect(at(-13 * 60)).toBeNull()
    expect(estimateTopicsFittingInTime(queue(...waiting), noon, null)).toBeNull()
  })

  it("can be computed from a participant's view", () => {
    const started = viewBoard(discussingTea(), 'participant')
    expect(estimateTopicsFittingInTime(started, noon, noon + minutes(14))).toEqual({
      fits: ['naps'],
      waiting: 1,
      perTopicMs: seconds(390),
    })
    const done = viewBoard(act(discussingTea(), by('mo'), { type: 'finish-topic' }, noon + minutes(11)), 'participant')
    expect(estimateTopicsFittingInTime(done, noon + minutes(11), noon + minutes(14))?.fits).toEqual([])
    expect(estimateTopicsFittingInTime(done, noon + minutes(11), noon + minutes(22))?.fits).toEqual(['naps'])
  })
})

const aQueue = fc
  .record({
    waiting: fc.integer({ min: 0, max: 12 }),
    took: fc.array(fc.integer({ min: 0, max: 30 }), { maxLength: 5 }),
    talk: fc.option(fc.record({ spent: fc.integer({ min: 0, max: 40 }), left: fc.integer({ min: -10, max: 60 }) })),
  })
  .map(({ waiting: count, took, talk }): Queue => {
    const topics = [
      ...took.map((min, at) => discussed(`d${at}`, min)),
      ...Array.from({ length: count }, (_, at) => open(`o${at}`)),
    ]
    return talk ? talking(talk.spent, talk.left, topics) : queue(...topics)
  })
const aWhile = fc.integer({ min: -60, max: 600 }).map(minutes)

describe('any finish line', () => {
  it('never promises more time than there is', async () => {
    await fc.assert(
      fc.property(aQueue, aWhile, (some, left) => {
        const line = estimateTopicsFittingInTime(some, noon, noon + left)
        if (!line) throw new Error('There is always a line near the meeting.')
        expect(line.fits.length * line.perTopicMs).toBeLessThanOrEqual(Math.max(0, left))
        expect(line.fits).toEqual(
          some.topics
            .filter(({ status }) => status === 'open')
            .slice(0, line.fits.length)
            .map(({ id }) => id),
        )
      }),
    )
  })

  it('moves up as time passes, and down if the event is extended', async () => {
    await fc.assert(
      fc.property(aQueue, aWhile, fc.integer({ min: 0, max: 90 }).map(minutes), (some, left, more) => {
        const fits = (now: number, until: number) => estimateTopicsFittingInTime(some, now, until)?.fits.length ?? 0
        const at = fits(noon, noon + left)
        expect(fits(noon + more, noon + left)).toBeLessThanOrEqual(at)
        expect(fits(noon, noon + Math.min(left + more, minutes(700)))).toBeGreaterThanOrEqual(at)
      }),
    )
  })
})
