import { describe, expect, it, vi } from 'vitest'
import type { PendingCommand } from '#components/board/live/command-outbox.ts'
import { createBoardStore, type Viewer } from '#components/board/live/store.ts'
import type { Board } from '#domains/board/model/state'
import { diffViews } from '#domains/board/view/patch'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, discussingTea, noon, site, withTopics } from '#tests/unit/board/boards'

const member = { member: { id: 'person-bo', name: 'Bo' }, moderator: false, going: false }
const visitor = { member: null, moderator: false, going: false }

function aStore(board: Board, who: string | null, viewer: Viewer = visitor) {
  const kind = who ? 'participant' : 'public'
  const first = {
    view: viewBoard(board, kind),
    me: who ? privateViewOfParticipant(board, who, false) : null,
    present: 1,
  }
  return createBoardStore(first, viewer, () => noon)
}

const pendingVote = (topicId: string, state: PendingCommand['state'] = 'sending'): PendingCommand => ({
  command: { id: `vote ${topicId}`, type: 'vote', topicId },
  place: `topic ${topicId}`,
  state,
  version: null,
})

describe('the board store', () => {
  const early = withTopics()
  const voted = act(early, by('bo'), { type: 'vote', topicId: 'tea' })

  it('shows a pending vote immediately, and removes it if it is refused', () => {
    const store = aStore(early, 'ana')
    store.setPending([pendingVote('tea')], false)
    expect([store.get().me?.votesLeft, store.get().index.topics.get('tea')?.votes]).toEqual([2, 1])
    store.setPending([], false)
    expect([store.get().me?.votesLeft, store.get().index.topics.get('tea')?.votes]).toEqual([3, 0])
  })

  it('counts a saved vote once if view and private part arrive together', () => {
    const mine = act(early, by('ana'), { type: 'vote', topicId: 'tea' })
    const store = aStore(early, 'ana')
    store.setPending([pendingVote('tea', 'saved')], false)
    const seen: unknown[] = []
    store.subscribe(() => seen.push(store.get().index.topics.get('tea')?.votes))
    store.batch(() => {
      store.tryApplyPatch(diffViews(viewBoard(early, 'participant'), viewBoard(mine, 'participant')))
      store.applyMe(privateViewOfParticipant(mine, 'ana', false))
    })
    expect(seen).toEqual([1])
  })

  it('counts stacked votes and their taking back once, even if the stream is quicker than their answers', () => {
    let board = withTopics(aBoard({ stacking: true }))
    const store = aStore(board, 'ana')
    const shown = () => [store.get().me?.votes.length, store.get().index.topics.get('tea')?.votes]
    const pending: PendingCommand[] = []

    for (const [type, count] of [
      ['vote', 1],
      ['vote', 2],
      ['unvote', 1],
    ] as const) {
      const command = { id: `command ${pending.length}`, type, topicId: 'tea' }
      pending.push({ ...pendingVote('tea'), command })
      store.setPending([...pending], false)
      expect(shown()).toEqual([count, count])

      board = act(board, by('ana'), command)
      store.batch(() => {
        store.applySnapshot(viewBoard(board, 'participant'))
        store.applyMe(privateViewOfParticipant(board, 'ana', false))
      })
      expect(shown()).toEqual([count, count])
    }
  })

  it('drops a refusal once its reason no longer applies', () => {
    const voting = act(withTopics(aBoard({ votesEach: 1 })), by('mo'), { type: 'set-phase', phase: 'voting' })
    const voted = act(voting, by('ana'), { type: 'vote', topicId: 'tea' })
    const refusal = { code: 'no-votes-left', message: 'You have used all your votes.' }
    const command = { id: 'more', type: 'vote', topicId: 'naps' } as const
    const ends = {
      'the vote was taken back': act(voted, by('ana'), { type: 'unvote', topicId: 'tea' }),
      'votes were reset': act(voted, by('mo'), { type: 'fresh-ballots' }),
      'the board is closed': act(voted, by('mo'), { type: 'set-phase', phase: 'closed' }),
    }
    for (const [how, after] of Object.entries(ends)) {
      const store = aStore(voted, 'ana')
      store.refuse('topic naps', refusal, command)
      store.applySnapshot(
        viewBoard(act(voted, by('bo'), { type: 'propose', title: 'Cats', details: '' }), 'participant'),
      )
      expect(store.get().refusals['topic naps'], how).toEqual(refusal)
      store.applySnapshot(viewBoard(after, 'participant'))
      store.applyMe(privateViewOfParticipant(after, 'ana', false))
      expect(store.get().refusals, how).toEqual({})
    }
  })

  it('keeps a refusal that only the server could give until the board would answer differently', () => {
    const store = aStore(early, 'ana')
    const refusal = { code: 'too-fast', message: 'That was a lot at once.' }
    store.refuse('topic tea', refusal, { id: 'one', type: 'vote', topicId: 'tea' })
    store.applySnapshot(viewBoard(voted, 'participant'))
    expect(store.get().refusals).toEqual({ 'topic tea': refusal })
    store.applySnapshot(viewBoard(act(voted, by('mo'), { type: 'set-phase', phase: 'discussing' }), 'participant'))
    expect(store.get().refusals).toEqual({})
  })

  it('updates the people who are present, even if nothing else changes', () => {
    const store = aStore(early, 'ana')
    const seen: number[] = []
    store.subscribe(() => seen.push(store.get().present))
    store.batch(() => store.setPresence({ present: 2, away: false }))
    expect(seen).toEqual([2])
  })

  it('shows the public view after a member has signed out', () => {
    const store = aStore(early, 'bo', { ...member, moderator: true, going: false })
    store.signOut()
    expect(store.get()).toMatchObject({ me: null, signedOut: true, viewer: visitor })
  })

  it('keeps unchanged cards, so that a vote only renders one', () => {
    const store = aStore(early, 'ana')
    const { index } = store.get()
    store.tryApplyPatch(diffViews(viewBoard(early, 'participant'), viewBoard(voted, 'participant')))
    expect(store.get().index.topics.get('naps')).toBe(index.topics.get('naps'))
    expect(store.get().index.topics.get('tea')).not.toBe(index.topics.get('tea'))
    expect(store.get().index.linesOf).toBe(index.linesOf)
  })

  it('reports a patch that does not start at the current version', () => {
    const later = act(voted, by('ana'), { type: 'vote', topicId: 'naps' })
    const store = aStore(early, 'ana')
    expect(store.tryApplyPatch(diffViews(viewBoard(voted, 'participant'), viewBoard(later, 'participant')))).toBe(false)
    expect(store.get().view.version).toBe(early.version)
  })

  it('offers a member what they could do after joining, and a visitor nothing', () => {
    expect(aStore(early, null, member).get().me).toMatchObject({ name: 'Bo', votesLeft: 3 })
    expect(aStore(early, null).get()).toMatchObject({ me: null, joined: false })
  })

  it('shows a refusal where the click was, and announces it', () => {
    const store = aStore(early, 'ana')
    store.refuse('topic tea', { code: 'no-votes-left', message: 'None left.' })
    store.refuse('topic tea', { code: 'no-votes-left', message: 'None left.' })
    expect(store.get()).toMatchObject({ refusals: { 'topic tea': { code: 'no-votes-left' } }, news: { count: 2 } })
    store.clearRefusal('topic tea')
    expect(store.get().refusals).toEqual({})
  })

  it('announces what everyone should hear, but no votes', () => {
    const store = aStore(early, 'ana')
    const told = vi.fn()
    store.tryApplyPatch(diffViews(viewBoard(early, 'participant'), viewBoard(voted, 'participant')))
    expect(store.get().news.text).toBe('')
    const started = discussingTea(voted)
    const up = act(
      started,
      site,
      { type: 'time-up', timeboxId: 'box', endsAt: noon + 300_000, countedIds: ['ana', 'bo', 'mo'] },
      noon + 300_000,
    )
    for (const board of [started, up]) {
      store.applySnapshot(viewBoard(board, 'participant'))
      told(store.get().news.text)
    }
    expect(told.mock.calls.flat()).toEqual([
      'The discussion is starting. 5 minutes for: Tea',
      'Time’s up. Another sip? Vote with your thumb within 20 seconds.',
    ])
  })
})
