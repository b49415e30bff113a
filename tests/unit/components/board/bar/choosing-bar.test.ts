import { expect, it } from 'vitest'
import { ChoosingBar } from '#components/board/bar/choosing-bar.tsx'
import { parseTimerLength } from '#components/board/dialogs/phase-timer-form.tsx'
import { boardChangeAnnouncement } from '#components/board/parts/screen-reader-announcements.ts'
import { votingProgressOf } from '#components/board/seat/people.ts'
import { timerAnnouncement } from '#components/board/stage/timer-announcement.ts'
import { viewBoard } from '#domains/board/view/view'
import { act, by, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })

it('never shows more votes than people after some have left', () => {
  const people = ['ana', 'bo', 'mo'].reduce(
    (board, who) => act(board, by(who), { type: 'set-done', done: true }),
    voting,
  )
  expect(votingProgressOf({ view: viewBoard(people, 'public'), present: 1, inRoom: 1 })).toEqual({ done: 3, people: 3 })
})

it('shows the countdown and the progress in the bar', () => {
  expect(wordsOf(shownTo('ana', voting, ChoosingBar, {}))).toContain('0 of 2 done')
  const done = act(voting, by('bo'), { type: 'set-done', done: true })
  const onPaper = act(done, by('mo'), { type: 'set-paper-voters', count: 3 })
  const timed = act(onPaper, by('mo'), { type: 'start-clock', seconds: 90 })
  expect(wordsOf(shownTo('ana', timed, ChoosingBar, {}))).toBe('2 votes left 1:30 1 of 2 done · 3 on paper I’m done')
  expect(wordsOf(shownTo(null, timed, ChoosingBar, {}))).toBe('1:30')
  const proposing = act(withTopics(), by('mo'), { type: 'start-clock', seconds: 180 })
  expect(wordsOf(shownTo(null, proposing, ChoosingBar, {}))).toBe('3:00')
})

it('offers "done" while people vote at the event, not before it', () => {
  const left = (board = voting) => shownTo('ana', board, ChoosingBar, {})
  expect(left()).toMatch(/aria-pressed="false"[^>]*>.*I’m done/)
  expect(left(act(voting, by('ana'), { type: 'set-done', done: true }))).toContain('aria-pressed="true"')
  expect(wordsOf(left(withTopics()))).toBe('3 votes left')
  expect(wordsOf(shownTo(null, voting, ChoosingBar, {}))).toBe('')
})

it('announces that a countdown was started or stopped', () => {
  const told = (before: typeof voting, after: typeof voting) =>
    boardChangeAnnouncement(viewBoard(before, 'public'), viewBoard(after, 'public'))
  const running = act(voting, by('mo'), { type: 'start-clock', seconds: 120 })
  expect(told(voting, running)).toBe('Timer set to 2 minutes.')
  expect(told(running, act(running, by('mo'), { type: 'stop-clock' }))).toBe('The timer was stopped.')
  expect(told(running, act(running, by('mo'), { type: 'set-phase', phase: 'discussing' }))).toBe(
    'Voting is over. The discussion is starting.',
  )
})

it('accepts minutes with or without seconds, from ten seconds to an hour', () => {
  expect(['4', ' 1:30 ', '0:10', '60'].map(parseTimerLength)).toEqual([240, 90, 10, 3600])
  expect(['', '0:09', '61', '1:60', 'five', '1.5'].map(parseTimerLength)).toEqual([null, null, null, null, null, null])
})

it('announces once that one minute is left, if the countdown was longer, and that time is up', () => {
  const heard = (lengthMs: number, seconds: number[]) =>
    seconds.slice(1).flatMap((now, at) => timerAnnouncement(lengthMs, seconds[at] ?? 0, now) ?? [])
  expect(heard(180_000, [180, 61, 60, 59, 1, 0, 0])).toEqual(['One minute left.', 'Time’s up.'])
  expect(heard(90_000, [90, 60, 0])).toEqual(['Time’s up.'])
  // A page that was asleep, or was opened after the end.
  expect(heard(180_000, [100, 40, 0])).toEqual(['Time’s up.'])
  expect(heard(180_000, [0, 0])).toEqual([])
})
