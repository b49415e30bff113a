import { expect, it } from 'vitest'
import { openTopicIdsOf } from '#domains/board/model/topic-order'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'

/** The order of the topics without votes while Ana's Tea is discussed, if she also proposed `anasTopic`. */
function orderOf(chathamHouse: boolean, anasTopic: string): string[] {
  const board = ['pay', 'cats'].reduce(
    (next, id) => act(next, by(id === anasTopic ? 'ana' : 'bo'), { type: 'propose', id, title: id, details: '' }),
    withTopics(aBoard({ chathamHouse })),
  )
  return openTopicIdsOf(discussingTea(board))
}

it('puts an author’s second topic last in a tie, except under the Chatham House Rule', () => {
  expect([orderOf(false, 'pay').at(-1), orderOf(false, 'cats').at(-1)]).toEqual(['pay', 'cats'])
  expect(orderOf(true, 'pay')).toEqual(orderOf(true, 'cats'))
})
