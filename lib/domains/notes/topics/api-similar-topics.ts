import { boardParams } from '#domains/board/model/schema'
import { operation } from '#lib/http/handler/api-operation'
import { similarQuery, similarTopics } from './schema-similar-topics.ts'

export const findSimilarTopics = operation({
  method: 'GET',
  path: '/api/boards/{boardId}/similar',
  tag: 'boards',
  access: 'board-viewers',
  summary:
    'Finds topics similar to `q` on this board, at earlier events and in the library. Returns none for fewer than three letters.',
  params: boardParams,
  query: similarQuery,
  answers: { 200: similarTopics },
  refusals: { 404: ['no-such-board'], 429: ['too-fast'] },
})
