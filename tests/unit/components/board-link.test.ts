import { expect, it } from 'vitest'
import { boardLinkLabel } from '#components/events/board-link.tsx'

const board = { stage: 'before', live: false, proposing: true, voting: true, topics: [{}] } as const

it.each([
  ['Propose a topic', null],
  ['Propose a topic', { ...board, topics: [] }],
  ['Propose a topic', { ...board, voting: false }],
  ['Vote on topics', board],
  ['Vote on topics', { ...board, stage: 'running' }],
  ['Join the board', { ...board, live: true }],
  ['See the topics', { ...board, stage: 'closed' }],
  ['See the topics', { ...board, proposing: false, voting: false }],
] as const)('says “%s” for the board %j', (act, state) => expect(boardLinkLabel(state)).toBe(act))
