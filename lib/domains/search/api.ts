import { operation } from '#lib/http/handler/api-operation'
import { searchAnswer, searchQuery } from './schema.ts'

export const search = operation({
  method: 'GET',
  path: '/api/search',
  tag: 'search',
  access: 'everyone',
  summary:
    'Searches events, topics, notes, pages, resources and people that the sender may see. `q` takes words, "a phrase", -without, kind:paper, tag:raft, before:2024 and after:2024-05, and understands times such as “last spring”. A partial match says in `missing` which words it lacks.',
  query: searchQuery,
  answers: { 200: searchAnswer },
  refusals: { 422: ['too-long', 'bad-date', 'nothing-to-find'], 429: ['too-fast'] },
})
