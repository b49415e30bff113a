import { createElement } from 'react'
import { expect, it } from 'vitest'
import { BoardHeader } from '#components/board/header/header.tsx'
import { TopicQueue } from '#components/board/stage/topic-queue.tsx'
import { act, by, discussingTea, minutes, noon, withTopics } from '#tests/unit/board/boards'
import { atEvent } from '#tests/unit/components/board/support/board-event'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const event = {
  ...{ slug: 'chat', timeZone: 'Europe/Vienna' },
  endsAt: new Date(noon + minutes(60)).toISOString(),
  hasTime: true,
}
const two = act(discussingTea(), by('bo'), { type: 'propose', id: 'cats', title: 'Cats', details: '' })
const queue = (now: number, change: Partial<typeof event> = {}) =>
  wordsOf(drawn(two, 'ana', atEvent(createElement(TopicQueue), { ...event, ...change }), now))

it('shows how many topics fit, without a time of day', () => {
  expect(queue(noon)).toContain('Time for all of these')
  const late = queue(noon + minutes(50))
  expect(late).toContain('Time for 1 of 2')
  expect(late).toMatch(/Cats .*We probably won’t get past here in time.* Naps/)
  expect(queue(noon + minutes(58))).toMatch(/We probably won’t get to these in time.* Naps/)
})

it('says if the order was made by hand', () => {
  expect(queue(noon)).not.toContain('order')
  const moved = act(two, by('mo'), { type: 'move-topic', topicId: 'cats', beforeId: 'naps' })
  expect(wordsOf(drawn(moved, 'ana', atEvent(createElement(TopicQueue), event), noon))).toContain(
    'Time for all of these · in the moderator’s order',
  )
})

it('follows a meeting that was moved, and shows no finish line without an end time', () => {
  expect(queue(noon + minutes(50), { endsAt: new Date(noon + minutes(90)).toISOString() })).toContain(
    'Time for all of these',
  )
  expect(queue(noon + minutes(50), { hasTime: false })).not.toMatch(/Time for|probably/)
})

it('shows the time left in the header, by the same end as the queue', () => {
  const head = (change: Partial<typeof event> = {}, board = two, now = noon + minutes(50)) =>
    wordsOf(drawn(board, 'ana', atEvent(createElement(BoardHeader), { ...event, ...change }), now))
  expect(head()).toContain('Event ends in 10 min · 2:00 PM')
  expect(head({ endsAt: new Date(noon + minutes(90)).toISOString() })).toContain('Event ends in 40 min · 2:30 PM')
  expect(head({ hasTime: false })).not.toContain('ends')
  expect(head({}, withTopics(), noon - minutes(10))).toContain('Starts 1:00 PM')
  expect(head({}, withTopics(), noon + minutes(10))).toContain('Event ends in 50 min')
  for (const now of [noon - minutes(24 * 60), noon + minutes(70)])
    expect(head({}, withTopics(), now)).not.toMatch(/Starts|End|ends/)
})
