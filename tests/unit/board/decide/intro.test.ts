import { expect, it } from 'vitest'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, site, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const offer = { type: 'offer-intro', topicId: 'tea' } as const
const withdraw = { type: 'withdraw-intro', topicId: 'tea' } as const
const offered = () => act(withTopics(), bo, offer)

const introducerOf = (board: ReturnType<typeof aBoard>, topicId = 'tea') =>
  viewBoard(board, 'participant').topics.find(({ id }) => id === topicId)?.introducerId

it('lets one participant offer to introduce a topic, and change their mind', () => {
  expect(introducerOf(offered())).toBe('bo')
  expect(answer(offered(), ana, offer)).toBe('introduced-already')
  expect(answer(offered(), ana, withdraw)).toBe('not-yours')
  expect(introducerOf(act(offered(), bo, withdraw))).toBeUndefined()
  expect(answer(withTopics(), bo, withdraw)).toBe('not-introduced')
})

it('lets moderators withdraw anyone’s offer', () => {
  expect(introducerOf(act(offered(), mo, withdraw))).toBeUndefined()
})

it('takes offers only for topics that wait to be discussed, and keeps them afterward', () => {
  expect(answer(withTopics(), bo, { type: 'offer-intro', topicId: 'gone' })).toBe('no-such-topic')
  const hidden = act(withTopics(), mo, { type: 'hide', what: 'topic', targetId: 'tea' })
  expect(answer(hidden, bo, offer)).toBe('hidden-by-moderator')
  const discussing = act(offered(), mo, { type: 'set-phase', phase: 'discussing' })
  const started = act(discussing, mo, { type: 'start-topic', topicId: 'tea' })
  expect(answer(started, bo, withdraw)).toBe('topic-not-open')
  expect(introducerOf(act(started, mo, { type: 'finish-topic' }))).toBe('bo')
})

it('takes no offers while only authors can read their topics, since an offer would name them', () => {
  const secret = withTopics(aBoard({ topicsHidden: true, authorsHidden: true }))
  for (const who of [ana, bo, mo]) expect(answer(secret, who, offer)).toBe('not-readable-yet')
  const voting = act(secret, mo, { type: 'set-phase', phase: 'voting' })
  expect(introducerOf(act(voting, ana, offer))).toBe('ana')
})

it('tells the public only that there is somebody', () => {
  expect(viewBoard(offered(), 'public').topics[0]).toMatchObject({ introduced: true })
  expect(viewBoard(offered(), 'public').topics[0]).not.toHaveProperty('introducerId')
})

it('keeps the offer through a merge and after it', () => {
  const merged = act(offered(), mo, { type: 'merge-topics', topicId: 'tea', intoId: 'naps' })
  expect(introducerOf(merged, 'naps')).toBe('bo')
  expect(answer(merged, ana, { type: 'offer-intro', topicId: 'naps' })).toBe('introduced-already')
  expect(introducerOf(act(merged, mo, { type: 'unmerge-topic', topicId: 'tea' }))).toBe('bo')
  const withdrawn = act(merged, bo, { type: 'withdraw-intro', topicId: 'naps' })
  expect(introducerOf(withdrawn, 'naps')).toBeUndefined()
  expect(introducerOf(act(withdrawn, mo, { type: 'unmerge-topic', topicId: 'tea' }))).toBeUndefined()
})

it('forgets the offer of somebody who is removed, unless they come back first', () => {
  const removed = act(offered(), mo, { type: 'remove-participant', participantId: 'bo', id: 'removal' })
  expect(introducerOf(removed)).toBeUndefined()
  expect(introducerOf(act(removed, mo, { type: 'undo', actId: 'removal' }))).toBe('bo')
  const taken = act(removed, ana, offer)
  expect(introducerOf(act(taken, mo, { type: 'undo', actId: 'removal' }))).toBe('ana')
})

it('passes a guest’s offer on to the member that the guest has become', () => {
  const claim = { type: 'claim-guest', guestId: 'ana', personId: 'person-bo', name: 'Bo' } as const
  const board = act(act(withTopics(), ana, { type: 'offer-intro', topicId: 'naps' }), site, claim)
  expect(introducerOf(board, 'naps')).toBe('bo')
  expect(privateViewOfParticipant(board, 'bo', false)?.topics).toContain('tea')
})
