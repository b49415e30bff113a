import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { ChoosingBar } from '#components/board/bar/choosing-bar.tsx'
import { BoardMenu } from '#components/board/dialogs/board-menu.tsx'
import { ChoosingHead } from '#components/board/topics/choosing-head.tsx'
import {
  diffPaperVotesToCommands,
  paperCountAfter,
  paperVoteCountsOf,
} from '#components/board/voting/paper-vote-commands.ts'
import { ResetVotesForm } from '#components/board/voting/reset-votes-form.tsx'
import type { Board } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, withTopics } from '#tests/unit/board/boards'
import { Bar } from '#tests/unit/components/board/support/bar-wrapper'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })

const single = act(withTopics(aBoard({ votesEach: 1 })), by('mo'), { type: 'set-phase', phase: 'voting' })

it('enters paper votes in an order in which the board accepts every step', async () => {
  // With one vote each, all votes together are at most as many as the people.
  const one = fc
    .nat(3)
    .chain((voters) =>
      fc
        .nat(voters)
        .chain((tea) => fc.record({ voters: fc.constant(voters), tea: fc.constant(tea), naps: fc.nat(voters - tea) })),
    )
  await fc.assert(
    fc.property(one, one, (from, to) => {
      const count = ({ voters, tea, naps }: typeof from) => ({
        voters,
        votes: new Map([
          ['tea', tea],
          ['naps', naps],
        ]),
      })
      const nothing = {
        voters: 0,
        votes: new Map([
          ['tea', 0],
          ['naps', 0],
        ]),
      }
      const set = (board: Board, steps: ReturnType<typeof diffPaperVotesToCommands>) =>
        steps.reduce((now, order) => act(now, by('mo'), order), board)
      const board = set(
        set(single, diffPaperVotesToCommands(nothing, count(from))),
        diffPaperVotesToCommands(count(from), count(to)),
      )
      expect([board.paperVoters, board.topics.get('tea')?.paperVotes, board.topics.get('naps')?.paperVotes]).toEqual([
        to.voters,
        to.tea,
        to.naps,
      ])
    }),
  )
})

it('sends nothing if nothing changed', () => {
  expect(
    diffPaperVotesToCommands({ voters: 2, votes: new Map([['tea', 1]]) }, { voters: 2, votes: new Map([['tea', 1]]) }),
  ).toEqual([])
})

/** The commands that Save sends after these taps. */
function sends(board: Board, votes: Record<string, number>, voters?: number) {
  const view = viewBoard(board, 'moderator')
  const changes = { votes: new Map(Object.entries(votes)), ...(voters !== undefined && { voters }) }
  return diffPaperVotesToCommands(paperVoteCountsOf(view), paperCountAfter(view, changes))
}

it.each([
  ['one for votes on two topics', voting, { tea: 1, naps: 1 }, 1],
  ['two for two votes on one topic', voting, { tea: 2 }, 2],
  ['one for those if votes may be stacked', withTopics(aBoard({ stacking: true })), { tea: 2 }, 1],
  ['two for two votes if each has one', single, { tea: 1, naps: 1 }, 2],
])('counts the people by itself: %s', (_, board, votes, count) => {
  expect(sends(board, votes)[0]).toEqual({ type: 'set-paper-voters', count })
})

it('keeps more people than the votes need, and never fewer', () => {
  expect(sends(voting, { tea: 1 }, 3)[0]).toEqual({ type: 'set-paper-voters', count: 3 })
  expect(sends(voting, { tea: 2 }, 1)[0]).toEqual({ type: 'set-paper-voters', count: 2 })
})

it('counts the votes that a parked topic keeps', () => {
  const one = act(single, by('mo'), { type: 'set-paper-voters', count: 1 })
  const voted = act(one, by('mo'), { type: 'set-paper-votes', topicId: 'tea', votes: 1 })
  const parked = act(voted, by('mo'), { type: 'park-topic', topicId: 'tea' })
  expect(sends(parked, { naps: 1 })[0]).toEqual({ type: 'set-paper-voters', count: 2 })
})

it('reverts a count that was saved before the next one was refused', () => {
  const two = act(single, by('mo'), { type: 'set-paper-voters', count: 2 })
  const half = act(two, by('mo'), { type: 'set-paper-votes', topicId: 'tea', votes: 2 })
  expect(sends(half, { tea: 0, naps: 2 })).toEqual([
    { type: 'set-paper-votes', topicId: 'tea', votes: 0 },
    { type: 'set-paper-votes', topicId: 'naps', votes: 2 },
  ])
})

it('includes a topic that arrived while the form was open, and leaves out removed ones', () => {
  const open = act(single, by('mo'), { type: 'set-paper-voters', count: 2 })
  const more = act(open, by('bo'), { type: 'propose', id: 'cats', title: 'Cats', details: '' })
  expect(sends(more, { cats: 1 })).toEqual([{ type: 'set-paper-votes', topicId: 'cats', votes: 1 }])

  const byAnother = act(open, by('mo'), { type: 'set-paper-votes', topicId: 'naps', votes: 1 })
  expect(sends(byAnother, { tea: 0 })).toEqual([])

  const gone = act(open, by('mo'), { type: 'park-topic', topicId: 'tea' })
  expect(sends(gone, { tea: 1 })).toEqual([])
})

it("explains what resetting votes does, with this board's numbers", () => {
  const voted = act(withTopics(), by('ana'), { type: 'vote', topicId: 'tea' })
  const words = wordsOf(shownTo('mo', voted, ResetVotesForm, { close: () => undefined }))
  expect(words).toContain('Everyone gets 3 new votes. Earlier votes stay on the cards but stop counting.')
  expect(words).toMatch(/Reset votes Cancel$/)
  const hidden = act(voting, by('ana'), { type: 'vote', topicId: 'tea' })
  expect(wordsOf(shownTo('mo', hidden, ResetVotesForm, { close: () => undefined }))).toContain(
    'Earlier votes stop counting, and stay hidden until voting ends.',
  )
})

it('says in another vote that votes on discussed topics are available again', () => {
  const voted = ['tea', 'naps'].reduce((board, topicId) => act(board, by('ana'), { type: 'vote', topicId }), voting)
  const discussing = act(voted, by('mo'), { type: 'set-phase', phase: 'discussing' })
  const done = (board: Board, topicId: string) =>
    act(act(board, by('mo'), { type: 'start-topic', topicId }), by('mo'), { type: 'finish-topic' })
  const again = act(done(discussing, 'tea'), by('mo'), { type: 'set-phase', phase: 'voting' })
  const head = (board: Board) =>
    wordsOf(shownTo('mo', board, ChoosingHead, { idea: '', filter: null, size: 'large' as const }))
  expect(head(again)).toContain('Everyone got back their votes on discussed topics.')
  expect(head(voting)).not.toContain('got back')
})

it('has one button for the next phase, and Undo after it was pressed', () => {
  const bar = (board: Board, who = 'mo') => wordsOf(shownTo(who, board, Bar, { of: ChoosingBar }))
  expect(bar(aBoard())).toBe('3 votes left Invite people')
  expect(bar(withTopics())).toBe('3 votes left Start voting')
  const voted = act(voting, by('ana'), { type: 'vote', topicId: 'tea' })
  expect(bar(voted)).toMatch(/Start the discussion$/)
  expect(bar(voted, 'ana')).not.toMatch(/Start|Undo/)
  expect(bar(voted)).toContain('You started voting Undo')
  expect(bar(act(voted, by('mo'), { type: 'fresh-ballots' }))).toContain('You reset the votes Undo')
})

it('offers moderators to reset votes, enter paper votes and change settings where each is possible', () => {
  const menu = (board: Board) => wordsOf(shownTo('mo', board, BoardMenu, {}))
  expect(menu(aBoard())).toContain('Enter paper votes…')
  expect(menu(aBoard())).not.toContain('Reset votes…')
  const voted = act(withTopics(), by('ana'), { type: 'vote', topicId: 'tea' })
  expect(menu(voted)).toContain('Reset votes…')
  const hidden = act(voting, by('ana'), { type: 'vote', topicId: 'tea' })
  expect(menu(hidden)).toContain('Reset votes…')
  const discussing = menu(act(voting, by('mo'), { type: 'set-phase', phase: 'discussing' }))
  expect(discussing).not.toContain('Enter paper votes…')
  expect(discussing).not.toContain('Set a timer')
  expect(discussing).toContain('Settings…')
  expect(wordsOf(shownTo('ana', voted, BoardMenu, {}))).not.toMatch(/Voting|Close|timer|votes|Tables|Settings/)
})
