import { expect, it } from 'vitest'
import { boardCommand } from '#domains/board/model/schema'
import { applyPendingCommands } from '#domains/board/view/optimistic-updates'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { act, answer, by, noon, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const waiting = act(withTopics(), mo, { type: 'set-phase', phase: 'discussing' })
const running = act(waiting, mo, { type: 'start-topic', id: 'start', topicId: 'naps' })
const discussed = act(running, mo, { type: 'finish-topic' })
const reword = { type: 'edit-topic', id: 'reword', topicId: 'naps', title: 'Sleep', details: '' } as const
const reworded = { title: 'Sleep', details: 'Short ones' }

it.each([running, discussed])(
  'lets its author or a moderator change only the title of a started topic (%#)',
  (board) => {
    for (const who of [bo, mo]) {
      expect(act(board, who, reword).topics.get('naps')).toMatchObject(reworded)
      expect(act(board, who, { ...reword, ...reworded }).topics.get('naps')).toMatchObject(reworded)
      expect(answer(board, who, { ...reword, details: 'Long ones' })).toBe('topic-not-open')
    }
    expect(answer(board, ana, reword)).toBe('not-yours')
  },
)

it('leaves a waiting topic to its author, and a hidden or closed one as it is', () => {
  const hidden = act(discussed, mo, { type: 'hide', what: 'topic', targetId: 'naps' })

  expect(answer(waiting, mo, reword)).toBe('not-yours')
  expect(answer(hidden, bo, reword)).toBe('hidden-by-moderator')
  expect(answer(act(running, mo, { type: 'set-phase', phase: 'closed' }), mo, reword)).toBe('board-closed')
})

it('logs a moderator’s change, also of their own topic, and no author’s', () => {
  expect(act(running, bo, reword).acts).toBe(running.acts)
  for (const id of ['mo', 'bo'])
    expect(act(running, { id, moderator: true }, reword).acts.get('reword')).toMatchObject({
      kind: 'edit-topic',
      by: id,
      target: 'naps',
    })
})

it('keeps Undo for the action before, which leaves the new title', () => {
  const undone = act(act(running, mo, reword), mo, { type: 'undo', actId: 'start' })

  expect(undone.topics.get('naps')).toMatchObject({ ...reworded, status: 'open' })
})

it('doesn’t tell an acting moderator with a forwarded link whose topic it is', () => {
  const board = act(running, { id: 'bo', moderator: true, seatBrowser: 'laptop' }, reword)

  expect(board.participants.get('bo')?.writtenIn).toEqual({})
})

it('shows the new title at once, with the details', () => {
  const me = privateViewOfParticipant(running, 'bo', false)
  const { view } = applyPendingCommands(viewBoard(running, 'participant'), me, [reword], noon)

  expect(view.topics.find(({ id }) => id === 'naps')).toMatchObject(reworded)
})

it('lets a moderator change only the title of a waiting topic, and logs it even for their own', () => {
  const onlyTitle = { ...reword, onlyTitle: true }

  for (const id of ['mo', 'bo']) {
    const board = act(waiting, { id, moderator: true }, onlyTitle)
    expect(board.topics.get('naps')).toMatchObject(reworded)
    expect(board.acts.get('reword')).toMatchObject({ kind: 'edit-topic', by: id })
  }
  expect(answer(waiting, ana, onlyTitle)).toBe('not-yours')
  expect(answer(waiting, mo, { ...onlyTitle, topicId: 'none' })).toBe('no-such-topic')
})

it.each([
  [{ title: 'Sleep' }, reworded],
  [{ details: 'Long ones' }, { title: waiting.topics.get('naps')?.title, details: 'Long ones' }],
  [{ details: '' }, { title: waiting.topics.get('naps')?.title, details: '' }],
])('changes only %j of its author’s waiting topic, on the server and at once on the page', (sent, expected) => {
  const parsed = boardCommand.parse({ type: 'edit-topic', id: newId(), topicId: newId(), ...sent })
  const command = { ...parsed, type: 'edit-topic', topicId: 'naps' } as const
  const me = privateViewOfParticipant(waiting, 'bo', false)

  const { view } = applyPendingCommands(viewBoard(waiting, 'participant'), me, [command], noon)

  expect(act(waiting, bo, command).topics.get('naps')).toMatchObject(expected)
  expect(view.topics.find((topic) => topic.id === 'naps')).toMatchObject(expected)
})
