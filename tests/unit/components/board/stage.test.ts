import { createElement } from 'react'
import { describe, expect, it } from 'vitest'
import { CurrentTopicNotes } from '#components/board/stage/current-topic-notes.tsx'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import { DiscussionActionBar } from '#components/board/stage/discussion-action-bar.tsx'
import { presenceText } from '#components/board/stage/timer.tsx'
import type { Board, Instant, ThumbValue } from '#lib/board/model/state'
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
import { drawn, wordsOf } from '#tests/unit/components/board/drawn'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const opened = noon + minutes(5)
const closed = opened + seconds(20)
const stage = (board: Board, who: 'ana' | 'bo' | 'mo' | null, now: Instant = noon) =>
  drawn(board, who, createElement(CurrentTopicPanel), now)
const words = (...of: Parameters<typeof stage>) => wordsOf(stage(...of))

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
    expect(words(board, 'mo', opened)).toMatch(/More time.*Next topic/)
  })

  it('asks someone without a table to choose one', () => {
    const board = act(votingOnTea(), mo, { type: 'set-tables', count: 2 }, opened)
    expect(words(board, 'ana', opened)).toMatch(/Discussing now at table 1.*Choose your table to vote/)
    expect(words(board, 'ana', opened)).not.toContain('Raise hand')
  })

  it('shows how many have voted, what is missing for a quorum, and when it closes, but no single thumb', () => {
    const board = act(votingOnTea(), ana, { type: 'thumb', value: 'up' }, opened)
    for (const who of ['ana', 'mo', null] as const) {
      const said = words(board, who, opened + seconds(6))
      expect(said).toContain('Another sip? Vote on another 3 minutes. A tie means we move on.')
      expect(said).toContain('1 of 3 voted, 1 more needed · closes in 14 seconds')
      expect(stage(board, who, opened)).not.toContain('class="tally')
    }
    expect(stage(board, 'ana', opened)).toMatch(/aria-pressed="true" aria-label="Thumb up: more time"/)
  })

  it('shows how many votes were missing if it closed without a quorum', () => {
    const said = words(counted('up'), 'ana', closed)
    expect(said).toContain('Not enough votes, so the moderator decides')
    expect(said).toContain('1 of 3 voted, 1 short')
  })

  it('shows the tally to the moderator if only they can end it', () => {
    const open = discussingTea()
    const endless = { ...open, settings: { ...open.settings, romanVoteSeconds: 0 } }
    const round = { type: 'time-up', timeboxId: 'box', endsAt: opened, countedIds: ['ana', 'bo', 'mo'] } as const
    const board = act(act(endless, site, round, opened), ana, { type: 'thumb', value: 'up' }, opened)
    expect(words(board, 'mo', opened)).toContain('▲ 1 more time')
    expect(stage(board, 'ana', opened)).not.toContain('class="tally')
    expect(words(board, 'ana', opened)).not.toContain('closes')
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
    [['up', 'up', 'down'], 'Another 3 minutes', '▲ 2 More time ▬ 0 Either ▼ 1 Move on'],
    [['up', 'down'], 'Moving on', '▲ 1 More time ▬ 0 Either ▼ 1 Move on'],
  ] as const)('shows the outcome, and when it takes effect: %s', (values, outcome, counts) => {
    const board = counted(...values)
    expect(words(board, 'ana', closed + seconds(2))).toContain(outcome)
    expect(words(board, 'ana', closed + seconds(2))).toContain(counts)
    expect(words(board, 'ana', closed + seconds(2))).toContain('in 3 seconds, unless the moderator decides otherwise')
    expect(stage(board, 'ana', closed)).toContain(`aria-label="Time’s up. ${values.length} of 3 voted."`)
    const moderator = words(board, 'mo', closed + seconds(2))
    expect(moderator).toContain('Decide for everyone Add 3 minutes')
    expect(moderator).toContain('Stop countdown Next speaker Pause Next topic')
  })

  it('leaves the decision to the moderator if too few people voted, or if it was held', () => {
    const few = counted('up')
    expect(words(few, 'ana', closed)).toContain('Not enough votes, so the moderator decides')
    expect(words(few, 'mo', closed)).toContain('Decide for everyone Add 3 minutes Next speaker Pause Next topic')
    const held = act(counted('up', 'up'), mo, { type: 'hold-outcome' }, closed)
    expect(words(held, 'ana', closed)).toContain('The moderator decides')
    expect(words(held, 'ana', closed)).not.toContain('Another 3 minutes')
    expect(words(held, 'mo', closed)).not.toContain('Stop countdown')
  })
})

it('shows the counts below the next topic only if they ended the last one', () => {
  const over = closed + seconds(5)
  const movedOn = act(counted('down', 'down'), mo, { type: 'finish-topic' }, over)
  expect(words(movedOn, 'ana', over)).toContain('Last thumb vote ▲ 0 more time ▬ 0 either ▼ 2 move on')
  const more = act(counted('up', 'up'), mo, { type: 'continue-topic', id: 'more' }, over)
  expect(words(more, 'ana', over)).toContain('Last thumb vote')
  expect(words(act(more, mo, { type: 'finish-topic' }, over), 'ana', over)).not.toContain('Last thumb vote')
})

it('asks only people who have joined for notes', () => {
  const notes = (who: 'ana' | null) => wordsOf(drawn(discussingTea(), who, createElement(CurrentTopicNotes)))
  expect(notes('ana')).toContain('Worth remembering?')
  expect(notes(null)).toBe('Notes 5:00 No notes yet.')
})

it('shows the thumbs beside the hand, at the bottom of a phone, while the vote is open', () => {
  const foot = (board: Board, now: Instant) =>
    drawn(board, 'ana', board.current && createElement(DiscussionActionBar, { current: board.current }), now)
  const thumb = 'aria-label="Thumb up: more time"'
  expect(foot(discussingTea(), noon)).not.toContain(thumb)
  expect(foot(votingOnTea(), opened)).toContain(thumb)
  expect(foot(counted('up', 'up'), closed)).not.toContain(thumb)
  expect(wordsOf(foot(counted('up', 'up'), closed))).toMatch(/^Another 3 minutes .*Raise hand Add a note Send note$/)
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
  it('have a minute less beside a minute more, the vote, and a place for the rest', () => {
    const said = words(discussingTea(), 'mo', noon + seconds(60))
    expect(said).toContain('Next speaker Pause Next topic −1 min +1 min Start thumb vote Park')
    expect(words(discussingTea(), 'bo')).not.toContain('Park')
  })

  it('offer Undo for half a minute after an act', () => {
    const board = discussingTea()
    expect(words(board, 'mo', noon + seconds(29))).toContain('You started “Tea” Undo')
    expect(words(board, 'mo', noon + seconds(30))).not.toContain('Undo')
    expect(words(board, 'ana', noon)).not.toContain('Undo')
    const done = act(board, mo, { type: 'finish-topic' }, noon + minutes(1))
    expect(words(done, 'mo', noon + minutes(1))).toContain('You finished the topic Undo')
    expect(words(act(withTopics(), mo, { type: 'set-phase', phase: 'discussing' }), 'mo')).toContain('Undo')
  })

  it('show from the second timebox on how long the topic has taken, without pauses', () => {
    const again = act(votingOnTea(), mo, { type: 'continue-topic', id: 'more' }, opened)
    expect(words(again, 'ana', opened + minutes(1))).toContain('3-minute extension · 6:00 so far')
    const paused = act(again, mo, { type: 'pause-timebox' }, opened + minutes(2))
    expect(words(paused, 'ana', opened + minutes(9))).toContain('· 7:00 so far')
  })
})

it('show in full what was merged into the current topic, but do not separate it there', () => {
  const more = act(withTopics(), ana, { type: 'propose', id: 'cups', title: 'Cups', details: 'How large may one be?' })
  const merged = act(more, mo, { type: 'merge-topics', topicId: 'cups', intoId: 'tea' })
  const discussing = act(act(merged, mo, { type: 'set-phase', phase: 'discussing' }), mo, {
    type: 'start-topic',
    topicId: 'tea',
  })
  expect(words(discussing, 'bo')).toContain('Includes Cups How large may one be?')
  expect(stage(discussing, 'mo')).not.toContain('Unmerge Cups')
})

it('say that a topic was carried over', () => {
  const board = discussingTea()
  const tea = board.topics.get('tea')
  if (!tea) throw new Error('No tea.')
  const carried = { boardId: 'earlier', topicId: 'first', own: true }
  const topics = new Map(board.topics).set('tea', { ...tea, carried })
  expect(words({ ...board, topics }, 'bo')).toContain('Carried over from an earlier event')
  expect(words(board, 'bo')).not.toContain('carried over')
})
