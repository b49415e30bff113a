import { expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { isUntouched, progressOfBoard } from '#domains/board/rules/going-back'
import { isDueToAutoClose } from '#domains/board/rules/left-open'
import { applyPatch, diffViews } from '#domains/board/view/patch'
import { viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  answer,
  attended,
  by,
  type CommandDraft,
  discussingTea,
  eventTomorrow,
  minutes,
  noon,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'

const mo = { id: 'mo', moderator: true, meeting: eventTomorrow }
const moderate = (board: Board, ...drafts: CommandDraft[]) =>
  drafts.reduce((next, draft) => act(next, mo, draft), board)
const startOver = { type: 'start-over', id: 'again' } as const
const close = { type: 'set-phase', phase: 'closed' } as const
const vote = (topicId: string) => ({ type: 'vote', topicId }) as const
const propose = (id: string) => ({ type: 'propose', id, title: id, details: '' }) as const
const withoutLog = (board: Board) => ({ ...board, version: 0, lastAt: 0, acts: null })

const prepared = moderate(
  withTopics(),
  ...['merged', 'hidden', 'removed'].map(propose),
  vote('tea'),
  vote('merged'),
  { type: 'merge-topics', topicId: 'merged', intoId: 'naps' },
  { type: 'hide', what: 'topic', targetId: 'hidden' },
  { type: 'remove-topic', topicId: 'removed' },
  { type: 'lock-board' },
)
const running = moderate(
  attended(votingOnTea(discussingTea(prepared))),
  { type: 'thumb', value: 'up' },
  { type: 'continue-topic' },
  { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Hot' },
  { type: 'call-on', participantId: 'ana' },
  { type: 'raise-hand', participantId: 'bo' },
  { type: 'park-topic', topicId: 'hidden' },
  { type: 'set-tables', count: 2 },
  { type: 'name-table', table: 2, name: 'Window' },
  { type: 'sit', table: 2 },
  { type: 'start-topic', topicId: 'naps', table: 2 },
)
const closed = moderate(
  running,
  { ...close, parkTopicIds: ['naps'] },
  { type: 'rate', value: 2 },
  { type: 'set-takeaway', text: 'Brew' },
  { type: 'drop-topic', topicId: null },
)

it.each([
  ['running', running],
  ['closed', closed],
  ['reopened', moderate(closed, { type: 'reopen' })],
])('makes a %s board what it was before the rehearsal, with one event', (_name, board) => {
  expect(answer(board, mo, startOver)).toMatchObject([{ type: 'started-over' }])
  expect(withoutLog(moderate(board, startOver))).toEqual(withoutLog(prepared))
})

it('keeps the log, and ends every Undo', () => {
  const after = moderate(running, startOver)

  expect([...after.acts.keys()]).toEqual([...running.acts.keys(), 'again'])
  expect([...after.acts.values()].filter(({ undo }) => undo)).toEqual([])
  for (const actId of after.acts.keys()) expect(answer(after, mo, { type: 'undo', actId })).toBe('not-the-last-act')
})

it('gives a discussed topic only the votes that weren’t spent since', () => {
  const voted = moderate(act(withTopics(aBoard({ votesEach: 1 })), by('bo'), vote('tea')), vote('tea'))
  const { ballots } = moderate(
    discussingTea(voted),
    { type: 'set-phase', phase: 'voting', finishTopicId: 'tea' },
    vote('naps'),
    startOver,
  )

  expect(ballots.get('bo')).toEqual(new Map([['tea', 1]]))
  expect(ballots.get('mo')).toEqual(new Map([['naps', 1]]))
})

it('is refused once Join has opened, with published notes, for an acting moderator, and before a discussion', () => {
  const opensAt = Date.parse(eventTomorrow.startsAt) - minutes(15)

  expect(act(closed, mo, startOver, opensAt - 1).stage).toBe('before')
  expect(answer(closed, mo, startOver, opensAt)).toBe('too-late-to-start-over')
  expect(answer(closed, { ...mo, meeting: { ...eventTomorrow, hasNotes: true } }, startOver)).toBe('notes-published')
  expect(answer({ ...running, deputy: { id: 'mo', at: noon } }, mo, startOver)).toBe('not-for-deputies')
  for (const board of [prepared, moderate(closed, startOver)])
    expect(answer(board, mo, startOver)).toBe('nothing-to-start-over')
})

it('refuses notes and takeaways that were written before, also after a second rehearsal', () => {
  const fresh = attended(moderate(running, startOver))
  const closedAgain = moderate(discussingTea(fresh), close)
  const texts: [Board, CommandDraft][] = [
    [fresh, { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Hot' }],
    [closedAgain, { type: 'set-takeaway', text: 'Brew' }],
    [closedAgain, { type: 'add-topic-takeaway', topicId: 'tea', text: 'Steep' }],
  ]

  for (const [board, draft] of texts) {
    const answerTo = (named: object) => answer(board, by('ana'), { ...draft, ...named })
    expect([{ startOverId: null }, { startOverId: 'earlier' }].map(answerTo)).toEqual(['started-over', 'started-over'])
    expect([{ startOverId: 'again' }, {}].map(answerTo)).toEqual([expect.any(Array), expect.any(Array)])
  }
})

it('leaves no entry in the log that a later rule goes by', () => {
  const after = moderate(closed, startOver)
  const started = moderate(after, { type: 'set-phase', phase: 'discussing' }, { type: 'start-topic', topicId: 'tea' })
  const forgotten = { status: 'published', endsAt: noon, lastCommandAt: noon, now: noon + minutes(300) } as const

  expect(isUntouched(progressOfBoard(started), 'tea', started.lastAt)).toBe(true)
  expect([after, started].map((board) => isDueToAutoClose(board, forgotten))).toEqual([false, true])
})

it('takes the tables’ names off the screens that are open', () => {
  const before = viewBoard(running, 'public')
  const after = viewBoard(moderate(running, startOver), 'public')

  expect(before.tableNames).toEqual(['', 'Window'])
  expect(applyPatch(before, diffViews(before, after))).toEqual(after)
})
