import { describe, expect, it } from 'vitest'
import {
  createDisconnectionTracker,
  type MissedLine,
  summarizeMissedChanges,
} from '#components/board/live/changes-while-away.ts'
import { createBoardStore } from '#components/board/live/store.ts'
import { lastUndoableAction } from '#domains/board/evolve/undo'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { act, by, discussingTea, noon, seconds, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const plain = (lines: readonly MissedLine[]) => lines.map(({ text }) => text.replace(/[\u2068\u2069]/g, ''))
const shown = (board: Parameters<typeof viewBoard>[0]) => viewBoard(board, 'participant')
const finished = act(discussingTea(), mo, { type: 'finish-topic' }, noon + seconds(60))

describe('the summary of what was missed', () => {
  it('has up to three lines, the most important first', () => {
    const decided = act(finished, bo, { type: 'add-line', topicId: 'tea', kind: 'decision', text: 'Green' })
    const started = act(decided, mo, { type: 'start-topic', topicId: 'naps' })
    const more = act(act(started, ana, { type: 'propose', title: 'Cups', details: '' }), ana, {
      ...{ type: 'add-line', topicId: 'tea', kind: 'action', text: 'Buy some' },
    })
    expect(plain(summarizeMissedChanges(shown(withTopics()), shown(more)))).toEqual([
      'The discussion started.',
      '“Tea” was discussed. Now it’s “Naps”.',
      'New in the notes: 1 decision, 1 action.',
    ])
  })
  it('names new topics, and counts plain notes', () => {
    const before = withTopics()
    const one = act(before, ana, { type: 'propose', title: 'Cups', details: '' })
    const two = act(one, bo, { type: 'propose', title: 'Pots', details: '' })
    const note = act(two, bo, { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Hot' })
    expect(plain(summarizeMissedChanges(shown(before), shown(one)))).toEqual(['“Cups” was proposed.'])
    expect(plain(summarizeMissedChanges(shown(before), shown(note)))).toEqual([
      '1 note was added.',
      '“Cups” and 1 more topic were proposed.',
    ])
  })
  it('mentions that votes were reset, unless that was undone or already seen', () => {
    const fresh = act(act(withTopics(), bo, { type: 'vote', topicId: 'tea' }), mo, { type: 'fresh-ballots' })
    expect(plain(summarizeMissedChanges(shown(withTopics()), shown(fresh)))).toEqual(['Votes were reset.'])
    const withEnoughTopics = act(fresh, mo, { type: 'change-settings', settings: { votesEach: 2 } })
    expect(plain(summarizeMissedChanges(shown(withTopics()), shown(withEnoughTopics)))).toEqual([
      'Votes were reset. You have 2 new votes.',
    ])
    expect(summarizeMissedChanges(shown(fresh), shown(fresh))).toEqual([])
    const undone = act(fresh, mo, { type: 'undo', actId: lastUndoableAction(fresh)?.id ?? '' })
    expect(summarizeMissedChanges(shown(withTopics()), shown(undone))).toEqual([])
  })
  it('is empty if nothing visible has changed; votes never count', () => {
    const voted = act(withTopics(), bo, { type: 'vote', topicId: 'tea' })
    expect(summarizeMissedChanges(shown(withTopics()), shown(voted))).toEqual([])
  })
})

describe('a line about what was missed', () => {
  /** What Bo still reads at the last of these states, if he left at `before` and came back at `after`. */
  function stillShown(before: Board, after: Board, ...later: Board[]): string[] {
    const first = { view: shown(after), me: privateViewOfParticipant(after, 'bo', false), present: 1 }
    const store = createBoardStore(first, { member: null, moderator: false, going: false }, () => noon)
    store.setMissed(summarizeMissedChanges(shown(before), shown(after)))
    for (const board of later) {
      store.applySnapshot(shown(board))
      store.applyMe(privateViewOfParticipant(board, 'bo', false))
    }
    return plain(store.get().missed)
  }

  it('about new votes goes with the first one used, and does not come back', () => {
    const voted = act(withTopics(), bo, { type: 'vote', topicId: 'tea' })
    const fresh = act(voted, mo, { type: 'fresh-ballots' })
    expect(stillShown(voted, fresh, act(fresh, ana, { type: 'vote', topicId: 'tea' }))).toHaveLength(1)
    expect(stillShown(voted, fresh, act(fresh, bo, { type: 'vote', topicId: 'tea' }), fresh)).toEqual([])
    expect(stillShown(voted, fresh, act(fresh, mo, { type: 'set-phase', phase: 'closed' }))).toEqual([])
  })
  it('about the current topic goes when that ends, while others stay', () => {
    expect(stillShown(withTopics(), discussingTea())).toEqual(['The discussion started.', 'Now it’s “Tea”.'])
    expect(stillShown(withTopics(), discussingTea(), finished)).toEqual(['The discussion started.'])
  })
  it('about a new topic goes if a moderator hides it', () => {
    const cups = act(withTopics(), ana, { type: 'propose', id: 'cups', title: 'Cups', details: '' })
    expect(stillShown(withTopics(), cups, act(cups, mo, { type: 'hide', what: 'topic', targetId: 'cups' }))).toEqual([])
  })
})

describe('time away', () => {
  function aGap() {
    let clock = 0
    const told: string[][] = []
    const gap = createDisconnectionTracker(
      (lines) => told.push(plain(lines)),
      () => clock,
    )
    return { gap, told, pass: (ms: number) => (clock += ms) }
  }
  const [before, after] = [shown(withTopics()), shown(finished)]

  it('is summarized once, if it was long enough', () => {
    const { gap, told, pass } = aGap()
    gap.open(before)
    pass(20_000)
    gap.close(after)
    gap.close(after)
    expect(told).toEqual([['The discussion started.', '“Tea” was discussed.']])
  })
  it('adds nothing without news, so that an unread summary stays', () => {
    const { gap, told, pass } = aGap()
    gap.open(after)
    pass(60_000)
    gap.close(after)
    expect(told).toEqual([])
  })
  it('does not count if the connection was only lost for a moment', () => {
    const { gap, told, pass } = aGap()
    gap.open(before)
    pass(19_999)
    gap.close(after)
    expect(told).toEqual([])
  })
  it('starts with the last frame, also if the device slept without anyone noticing', () => {
    const { gap, told, pass } = aGap()
    gap.recordFrame()
    pass(3_600_000)
    gap.open(before)
    gap.recordFrame()
    gap.close(after)
    expect(told).toHaveLength(1)
  })
})
