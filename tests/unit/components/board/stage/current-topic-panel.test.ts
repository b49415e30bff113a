import { createElement, type ReactNode } from 'react'
import { describe, expect, it } from 'vitest'
import { DiscussionBar } from '#components/board/bar/discussion-bar.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { CurrentTopicNotes } from '#components/board/stage/current-topic-notes.tsx'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import { presenceText } from '#components/board/stage/timer.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { Board, Instant, ThumbValue } from '#domains/board/model/state'
import {
  aBoard,
  act,
  by,
  discussingTea,
  minutes,
  noon,
  seconds,
  site,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'
import { Bar } from '#tests/unit/components/board/support/bar-wrapper'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const opened = noon + minutes(5)
const closed = opened + seconds(20)
const stage = (board: Board, who: 'ana' | 'bo' | 'mo' | null, now: Instant = noon) =>
  drawn(board, who, createElement(CurrentTopicPanel), now)
const words = (...of: Parameters<typeof stage>) => wordsOf(stage(...of))
const bar: typeof stage = (board, who, now) =>
  wordsOf(drawn(board, who, createElement(Bar, { of: DiscussionBar }), now))
const sheet: typeof stage = (board, who, now) =>
  wordsOf(drawn(board, who, createElement(TopicSheet, { topicId: 'tea' }), now))

/** The Roman vote is over, with these thumbs. */
function counted(...values: ThumbValue[]): Board {
  const raised = values.reduce(
    (board, value, index) => act(board, [ana, bo, mo][index] ?? mo, { type: 'thumb', value }, closed - 1),
    votingOnTea(),
  )
  return act(raised, site, { type: 'round-up', roundId: 'box', endsAt: closed }, closed)
}

describe('the Roman vote on the stage', () => {
  it('has no buttons for real thumbs, and gives the moderator More time and Next topic', () => {
    const board = votingOnTea(discussingTea(withTopics(aBoard({ realThumbs: true }))))
    expect(words(board, 'ana', opened)).toContain('Show your thumb')
    expect(stage(board, 'ana', opened)).not.toContain('Thumb up')
    expect(bar(board, 'mo', opened)).toMatch(/More time.*Next topic/)
  })

  it('reads as real thumbs do once it has ended without a tap', () => {
    const real = votingOnTea(discussingTea(withTopics(aBoard({ realThumbs: true }))))

    expect(words(counted(), 'ana', closed)).toContain('More time Either Move on Show your thumb The moderator decides')
    for (const who of ['ana', null] as const) expect(words(counted(), who, closed)).toBe(words(real, who, closed))
    expect(bar(counted(), 'mo', closed)).toBe(bar(real, 'mo', closed))
  })

  it('offers real thumbs to a moderator, only after a vote without a tap', () => {
    const offer = 'Use real thumbs from now on'
    const accepted = act(counted(), mo, { type: 'change-settings', settings: { realThumbs: true } }, closed)

    expect(words(counted(), 'mo', closed)).toContain(offer)
    expect(words(counted(), 'ana', closed)).not.toContain(offer)
    for (const board of [votingOnTea(), counted('up'), accepted])
      expect(words(board, 'mo', closed)).not.toContain(offer)
  })

  it('offers real thumbs from the start of a vote if the one before had no tap', () => {
    const offer = 'Use real thumbs from now on'
    const endsAt = closed + minutes(3)
    function nextVote(board: Board): Board {
      const continued = act(board, mo, { type: 'continue-topic', id: 'more' }, closed)
      return act(continued, site, { type: 'time-up', timeboxId: 'more', endsAt, countedIds: ['ana', 'mo'] }, endsAt)
    }

    expect(words(nextVote(votingOnTea()), 'mo', endsAt)).toContain(offer)
    expect(stage(nextVote(votingOnTea()), 'mo', endsAt)).toContain('Thumb up')
    expect(words(nextVote(votingOnTea()), 'ana', endsAt)).not.toContain(offer)
    expect(words(nextVote(counted('up')), 'mo', endsAt)).not.toContain(offer)
  })

  it('asks someone without a table to choose one', () => {
    const board = act(votingOnTea(), mo, { type: 'set-tables', count: 2 }, opened)
    expect(words(board, 'ana', opened)).toMatch(/Discussing now Tea .* · table 1.*Which table are you at/)
    expect(words(board, 'mo', opened)).toMatch(/Discussing now Tea .* · table 1.*Choose your table to vote/)
    expect(bar(board, 'ana', opened)).not.toContain('Raise hand')
  })

  it('shows how many have voted, what is missing for a quorum, and when it closes, but no single thumb', () => {
    const board = act(votingOnTea(), ana, { type: 'thumb', value: 'up' }, opened)
    for (const who of ['ana', 'mo', null] as const) {
      const said = words(board, who, opened + seconds(6))
      expect(said).toContain('3 more minutes? 0:14 More time Either Move on')
      expect(said).toContain('1 of 3 voted, 1 more needed A tie means we move on.')
      expect(stage(board, who, opened)).toContain('aria-label="Thumb up: more time"')
    }
    expect(stage(board, 'ana', opened)).toMatch(/aria-pressed="true" aria-label="Thumb up: more time"/)
  })

  it('shows everyone a tally without buttons once it has closed', () => {
    for (const who of ['ana', 'mo', null] as const) {
      const said = words(counted('up'), who, closed)
      expect(said).toContain('3 more minutes? 1 More time 0 Either 0 Move on Show your thumb 1 of 3 voted by phone.')
      expect(said).not.toContain('short')
      for (const board of [counted('up'), counted('up', 'up')])
        expect(stage(board, who, closed)).not.toContain('Thumb up')
    }
  })

  it('shows the tally to the moderator if only they can end it', () => {
    const open = discussingTea()
    const endless = { ...open, settings: { ...open.settings, romanVoteSeconds: 0 } }
    const round = { type: 'time-up', timeboxId: 'box', endsAt: opened, countedIds: ['ana', 'bo', 'mo'] } as const
    const board = act(act(endless, site, round, opened), ana, { type: 'thumb', value: 'up' }, opened)
    expect(words(board, 'mo', opened)).toContain('1 More time 0 Either 0 Move on')
    expect(stage(board, 'ana', opened)).toContain('aria-label="Thumb up: more time"')
    expect(words(board, 'ana', opened)).not.toMatch(/\d:\d\d/)
  })

  it('says after the last rung that no one may be against it', () => {
    const again = act(votingOnTea(), mo, { type: 'continue-topic', id: 'last' }, opened)
    const end = opened + minutes(3)
    const board = act(
      again,
      site,
      { type: 'time-up', timeboxId: 'last', endsAt: end, countedIds: ['ana', 'bo', 'mo'] },
      end,
    )
    expect(words(board, 'bo', end)).toContain('From here on, one thumb down moves us on.')
  })

  it.each([
    [['up', 'up', 'down'], 'Another 3 minutes', '2 More time 0 Either 1 Move on'],
    [['up', 'down'], 'Moving on', '1 More time 0 Either 1 Move on'],
  ] as const)('shows the outcome, and when it takes effect: %s', (values, outcome, counts) => {
    const board = counted(...values)
    expect(words(board, 'ana', closed + seconds(2))).toContain(`${outcome} 0:03`)
    expect(words(board, 'ana', closed + seconds(2))).toContain(counts)
    expect(words(board, 'ana', closed + seconds(2))).toContain('Unless the moderator decides otherwise')
    expect(words(board, 'ana', closed)).toContain(`${values.length} of 3 voted`)
    expect(words(board, 'mo', closed + seconds(2))).toContain('Stop countdown')
    expect(bar(board, 'mo', closed + seconds(2))).toMatch(/Add 3 min .*Next topic$/)
  })

  it('leaves the decision to the moderator if too few people voted, or if it was held', () => {
    const few = counted('up')
    expect(words(few, 'ana', closed)).toContain('Show your thumb 1 of 3 voted by phone. The moderator decides')
    expect(words(few, 'mo', closed)).toContain('Your call: press “Add 3 min” or “Next topic”.')
    expect(bar(few, 'mo', closed)).toMatch(/Add 3 min Timer Next topic$/)
    const held = act(counted('up', 'up'), mo, { type: 'hold-outcome' }, closed)
    expect(words(held, 'ana', closed)).toContain('The moderator decides')
    expect(words(held, 'ana', closed)).not.toContain('Another 3 minutes')
    expect(words(held, 'mo', closed)).not.toContain('Stop countdown')
  })
})

it('no longer shows a thumb vote once it has taken effect', () => {
  const over = closed + seconds(5)
  const movedOn = act(counted('down', 'down'), mo, { type: 'finish-topic' }, over)
  expect(words(movedOn, 'ana', over)).not.toMatch(/move on/i)
  const more = act(counted('up', 'up'), mo, { type: 'continue-topic', id: 'more' }, over)
  expect(sheet(more, 'ana', over)).not.toMatch(/more time/i)
})

it('asks only people who have joined for notes', () => {
  const notes = (who: 'ana' | null) => drawn(discussingTea(), who, createElement(CurrentTopicNotes))
  expect(notes('ana')).toContain('Add a note to Tea')
  expect(notes(null)).not.toContain('Add a note')
  expect(wordsOf(notes(null))).toBe('Notes Anyone on the web can read these No notes yet.')
})

function BarWithoutCup(): ReactNode {
  useBoardLive().store.setCupInSight(false)
  return createElement(DiscussionBar)
}

it('shows the thumbs in the bar while the vote is open and out of sight', () => {
  expect(bar(votingOnTea(), 'ana', opened)).toBe('Add a note Raise hand')

  const foot = (board: Board, now: Instant) => drawn(board, 'ana', createElement(BarWithoutCup), now)
  const thumb = 'aria-label="Thumb up: more time"'
  expect(foot(discussingTea(), noon)).not.toContain(thumb)
  expect(foot(votingOnTea(), opened)).toContain(thumb)
  expect(foot(counted('up', 'up'), closed)).not.toContain(thumb)
  expect(wordsOf(foot(counted('up', 'up'), closed))).toMatch(/^Another 3 minutes .*Add a note Raise hand$/)
})

it.each([
  [0, 1, 'No one is here.'],
  [1, 1, '1 person is here.'],
  [2, 2, 'Both people are here.'],
  [4, 4, 'All 4 people are here.'],
  [1, 5, '1 of 5 people is here.'],
  [3, 5, '3 of 5 people are here.'],
])('says that %i of %i people are here', (present, people, text) => {
  expect(presenceText(present, people)).toBe(text)
})

describe("the moderator's controls", () => {
  it('are in the bar, and Park is in the topic’s sheet', () => {
    expect(bar(discussingTea(), 'mo', noon + seconds(60))).toBe('Raise hand Pause +1 min Timer Next topic')
    expect(sheet(discussingTea(), 'mo')).toContain('Finish topic Park')
    expect(sheet(discussingTea(), 'bo')).not.toMatch(/Finish|Park/)
  })

  it('have Closing round as the second button once no topic fits, and as the filled one at the event’s end', () => {
    const atMinute = (minute: number) => bar(discussingTea(), 'mo', noon + minutes(minute))
    expect(atMinute(50)).not.toContain('Closing round')
    expect(atMinute(57)).toMatch(/Timer Closing round Next topic$/)
    expect(atMinute(60)).toMatch(/Timer Next topic Closing round$/)
  })

  it('offer Undo for half a minute after an act', () => {
    const board = discussingTea()
    expect(bar(board, 'mo', noon + seconds(29))).toContain('You started “Tea” Undo')
    expect(bar(board, 'mo', noon + seconds(30))).not.toContain('Undo')
    expect(bar(board, 'ana', noon)).not.toContain('Undo')
    const done = act(board, mo, { type: 'finish-topic' }, noon + minutes(1))
    expect(bar(done, 'mo', noon + minutes(1))).toContain('You finished the topic Undo')
    expect(bar(act(withTopics(), mo, { type: 'set-phase', phase: 'discussing' }), 'mo')).toContain('Undo')
  })

  it('show from the second timebox on how long the topic has taken, without pauses', () => {
    const again = act(votingOnTea(), mo, { type: 'continue-topic', id: 'more' }, opened)
    expect(sheet(again, 'ana', opened + minutes(1))).toContain('3-minute extension · 6:00 so far')
    const paused = act(again, mo, { type: 'pause-timebox' }, opened + minutes(2))
    expect(sheet(paused, 'ana', opened + minutes(9))).toContain('· 7:00 so far')
  })
})

it('show in full what was merged into the current topic, but do not separate it there', () => {
  const more = act(withTopics(), ana, { type: 'propose', id: 'cups', title: 'Cups', details: 'How large may one be?' })
  const merged = act(more, mo, { type: 'merge-topics', topicId: 'cups', intoId: 'tea' })
  const discussing = act(act(merged, mo, { type: 'set-phase', phase: 'discussing' }), mo, {
    type: 'start-topic',
    topicId: 'tea',
  })
  expect(words(discussing, 'bo')).toContain('Includes Cups')
  expect(sheet(discussing, 'bo')).toContain('Includes Cups How large may one be?')
  expect(sheet(discussing, 'mo')).not.toContain('Unmerge Cups')
})

it('say that a topic was carried over', () => {
  const board = discussingTea()
  const tea = board.topics.get('tea')
  if (!tea) throw new Error('No tea.')
  const carried = { boardId: 'earlier', topicId: 'first', own: true }
  const topics = new Map(board.topics).set('tea', { ...tea, carried })
  expect(sheet({ ...board, topics }, 'bo')).toContain('Carried over from an earlier event')
  expect(sheet(board, 'bo')).not.toContain('Carried over')
})

it('draws a timebox that was ended in the instant of its start', () => {
  expect(words(act(discussingTea(), mo, { type: 'end-timebox' }, noon), 'ana')).toContain('0:00')
})
