import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createBoardStore } from '#components/board/live/store.ts'
import { boardChangeAnnouncement } from '#components/board/parts/screen-reader-announcements.ts'
import { announcementIntervalMs, createScreenReaderAnnouncer } from '#components/board/parts/screen-reader-announcer.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, discussingTea, noon, site, votingOnTea, withTopics } from '#tests/unit/board/boards'

const told = (before: Board, after: Board) =>
  boardChangeAnnouncement(viewBoard(before, 'participant'), viewBoard(after, 'participant'))
const phase = (board: Board, to: 'collecting' | 'voting' | 'discussing' | 'closed') =>
  act(board, by('mo'), { type: 'set-phase', phase: to })

it('announces when voting opens and ends', () => {
  const early = withTopics()
  const voting = phase(early, 'voting')
  expect(told(early, voting)).toBe('Voting is open.')
  expect(told(voting, phase(voting, 'discussing'))).toBe('Voting is over. The discussion is starting.')
  expect(told(voting, phase(voting, 'collecting'))).toBe('Voting is over. We’re collecting topics.')
  expect(told(voting, phase(voting, 'closed'))).toBe('The board is closed.')
  const voted = act(voting, by('ana'), { type: 'vote', topicId: 'tea' })
  expect(told(voted, phase(voted, 'collecting'))).toBe('We’re collecting topics. Votes stay hidden until voting ends.')
})

it('announces neither new topics nor votes', () => {
  const early = withTopics()
  expect(told(aBoard(), early)).toBeNull()
  const voting = phase(early, 'voting')
  expect(told(voting, act(voting, by('ana'), { type: 'vote', topicId: 'tea' }))).toBeNull()
})

it("announces a topic's time, its pauses and its end; when the board closes, only that", () => {
  const before = phase(withTopics(), 'discussing')
  const tea = discussingTea()
  expect(told(before, tea)).toBe('5 minutes for: Tea')
  const paused = act(tea, by('mo'), { type: 'pause-timebox' })
  expect(told(tea, paused)).toBe('The timer is paused.')
  expect(told(paused, act(paused, by('mo'), { type: 'resume-timebox' }))).toBe('The timer is running again.')
  const up = votingOnTea(tea)
  expect(told(tea, up)).toBe('Time’s up. Another sip? Vote with your thumb within 20 seconds.')
  const end = tea.current?.timebox.endsAt ?? 0
  const on = act(up, by('mo'), { type: 'continue-topic', id: 'more' }, end + 1)
  expect(told(up, on)).toBe('3 minutes more.')
  expect(told(tea, act(tea, by('mo'), { type: 'finish-topic' }))).toBe('Done: Tea')
  expect(told(tea, phase(tea, 'closed'))).toBe('The closing round is starting. Add your takeaway.')
})

it('announces the result of a Roman vote once it is counted, and no single thumb', () => {
  const open = votingOnTea()
  const end = open.current?.timebox.endsAt ?? 0
  const raised = act(open, by('ana'), { type: 'thumb', value: 'up' }, end + 1)
  expect(told(open, raised)).toBeNull()
  const next = act(raised, by('mo'), { type: 'finish-topic' }, end + 2)
  expect(told(raised, next)).toBe('Thumbs: 1 more time, 0 either, 0 move on. Done: Tea')
  // Not twice either, nor to the moderator before the count, who sees the thumbs arrive.
  expect(
    told(next, act(next, by('ana'), { type: 'propose', id: 'late', title: 'Late', details: '' }, end + 3)),
  ).toBeNull()
  expect(boardChangeAnnouncement(viewBoard(open, 'moderator'), viewBoard(raised, 'moderator'))).toBeNull()
  // Nor if no one voted.
  expect(told(open, act(open, by('mo'), { type: 'finish-topic' }, end + 2))).toBe('Done: Tea')
})

it('announces the result and when it takes effect, or that the moderator decides', () => {
  const open = votingOnTea()
  const end = (open.current?.timebox.endsAt ?? 0) + 20_000
  const over = (board: Board) => act(board, site, { type: 'round-up', roundId: 'box', endsAt: end }, end)
  expect(told(open, over(open))).toBe('Show your thumb. The moderator decides.')
  const raised = ['ana', 'bo'].reduce((on, who) => act(on, by(who), { type: 'thumb', value: 'up' }, end - 1), open)
  const counted = over(raised)
  expect(told(raised, counted)).toBe('Thumbs: 2 more time, 0 either, 0 move on. Another 3 minutes in 5 seconds.')
  const held = act(counted, by('mo'), { type: 'hold-outcome' }, end)
  expect(told(counted, held)).toBe('The countdown was stopped. The moderator decides.')
  const acted = act(counted, site, { type: 'outcome-due', roundId: 'box', actsAt: end + 5_000 }, end + 5_000)
  expect(told(counted, acted)).toBe('3 minutes more.')
})

it('promises no next topic when the thumbs say to move on', () => {
  const voted = ['ana', 'bo'].reduce((on, who) => act(on, by(who), { type: 'thumb', value: 'down' }), votingOnTea())
  const endsAt = noon + 320_000
  const counted = act(voted, site, { type: 'round-up', roundId: 'box', endsAt }, endsAt)
  expect(told(voted, counted)).toBe('Thumbs: 0 more time, 0 either, 2 move on. This topic ends in 5 seconds.')
})

it('names no seconds for a thumb vote without a time limit', () => {
  const tea = discussingTea(withTopics(aBoard({ romanVoteSeconds: 0 })))
  expect(told(tea, votingOnTea(tea))).toBe('Time’s up. Another sip? Vote with your thumb.')
})

it('asks to show real thumbs', () => {
  const tea = discussingTea(withTopics(aBoard({ realThumbs: true })))
  expect(told(tea, votingOnTea(tea))).toBe('Time’s up. Show your thumb. The moderator decides.')
})

it.each([false, true])('asks participants for a takeaway, but no visitor (Chatham House Rule: %s)', (chathamHouse) => {
  const tea = discussingTea(withTopics(aBoard({ chathamHouse })))
  const closed = phase(tea, 'closed')
  expect(told(tea, closed)).toBe('The closing round is starting. Add your takeaway.')
  expect(boardChangeAnnouncement(viewBoard(tea, 'public'), viewBoard(closed, 'public'))).toBe('The board is closed.')
})

it('announces who stands in as moderator, and when that ends; when the board closes, only that', () => {
  const tea = discussingTea()
  const stands: Board = { ...tea, deputy: { id: 'bo', at: noon } }
  expect(told(tea, stands)).toBe('\u2068Bo\u2069 is acting moderator.')
  const back = { ...stands, deputy: null }
  expect(told(stands, back)).toBe('There’s no acting moderator anymore.')
  expect(told(stands, { ...phase(stands, 'closed'), deputy: null })).toBe(
    'The closing round is starting. Add your takeaway.',
  )
})

it('announces that votes were reset, if there were any, but not earlier resets', () => {
  const voted = act(withTopics(), by('ana'), { type: 'vote', topicId: 'tea' })
  const fresh = act(voted, by('mo'), { type: 'fresh-ballots' })
  expect(told(voted, fresh)).toBe('Votes were reset.')
  const withEnoughTopics = act(fresh, by('mo'), { type: 'change-settings', settings: { votesEach: 2 } })
  expect(told(voted, withEnoughTopics)).toBe('Votes were reset. Everyone has 2 new votes.')
  const parked = act(fresh, by('mo'), { type: 'park-topic', topicId: 'tea' })
  expect(told(fresh, parked)).toBeNull()
  expect(told(aBoard(), fresh)).toBeNull()
  const merged = act(fresh, by('mo'), { type: 'merge-topics', topicId: 'tea', intoId: 'naps' })
  expect(told(fresh, merged)).toBeNull()
  expect(told(merged, act(merged, by('mo'), { type: 'unmerge-topic', topicId: 'tea' }))).toBeNull()
})

it('tells new moderators, and no one else, that they moderate; announces once that no moderator is there', () => {
  const tea = act(discussingTea(), by('mo'), { type: 'pause-timebox' })
  const me = privateViewOfParticipant(tea, 'bo', false)
  const store = createBoardStore(
    { view: viewBoard(tea, 'participant'), me, present: 1 },
    { member: null, moderator: false, going: false },
    () => 0,
  )
  if (!me) throw new Error('Bo is on this board.')
  const news: string[] = []
  const next = () => news.push(store.get().news.text)
  for (const moderator of [true, true, false]) {
    store.applyMe({ ...me, moderator })
    next()
  }
  for (const away of [true, true]) store.setPresence({ present: 1, away })
  expect(store.get().news).toMatchObject({ text: 'The moderator has stepped away.', count: 3 })
  expect(news).toEqual(['You’re a moderator now.', 'You’re a moderator now.', 'You’re no longer a moderator.'])
})

it('tells removed participants once', () => {
  const board = discussingTea()
  const me = privateViewOfParticipant(board, 'ana', false)
  const store = createBoardStore(
    { view: viewBoard(board, 'participant'), me, present: 1 },
    { member: null, moderator: false, going: false },
    () => 0,
  )
  if (!me) throw new Error('Ana is on this board.')
  for (let time = 0; time < 2; time++) store.applyMe({ ...me, removed: true })
  expect(store.get().news).toEqual({ kind: 'own', text: 'A moderator removed you from this board.', count: 1 })
})

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('speaks immediately, then at intervals, with the latest news of each kind', () => {
  const heard: string[] = []
  const announcer = createScreenReaderAnnouncer((text) => heard.push(text))
  announcer.announce('board', 'one')
  for (const text of ['two', 'three', 'four']) announcer.announce('board', text)
  announcer.announce('own', 'refused')
  expect(heard).toEqual(['one'])
  vi.advanceTimersByTime(announcementIntervalMs)
  expect(heard).toEqual(['one', 'four refused'])
  vi.advanceTimersByTime(10 * announcementIntervalMs)
  announcer.announce('board', 'five')
  expect(heard).toEqual(['one', 'four refused', 'five'])
  announcer.announce('board', 'six')
  announcer.stop()
  vi.advanceTimersByTime(10 * announcementIntervalMs)
  expect(heard).toHaveLength(3)
})
