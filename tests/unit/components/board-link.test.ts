import { createElement, type ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { BoardLink, boardLinkLabel } from '#components/events/board-link.tsx'
import { TopicsSoFar } from '#components/events/topics-so-far.tsx'

const board = { stage: 'before', live: false, proposing: true, voting: true, topics: [{}] } as const

it.each([
  ['Propose a topic', null],
  ['Propose a topic', { ...board, topics: [] }],
  ['Propose a topic', { ...board, voting: false }],
  ['Vote on topics', board],
  ['Vote on topics', { ...board, stage: 'running' }],
  ['Join the board', { ...board, live: true }],
  ['See the topics', { ...board, stage: 'closed' }],
  ['See the topics', { ...board, stage: 'closed', topics: [] }],
  ['See the topics', { ...board, proposing: false, voting: false }],
] as const)('says “%s” for the board %j', (act, state) => expect(boardLinkLabel(state)).toBe(act))

const linksIn = (node: ReactNode) => Array.from(renderToStaticMarkup(node).matchAll(/href="(.*?)"/g), ([, to]) => to)

it.each([
  ['/events/may/board#propose', { board: null }],
  ['/seat/abc#propose', { board: null, path: '/seat/abc' }],
  ['/events/may/board', { board }],
  ['/events/may/board?all=1#all-topics', { board: { ...board, stage: 'closed' as const } }],
  ['/seat/abc?all=1#all-topics', { board: { ...board, stage: 'closed' as const }, path: '/seat/abc' }],
  ['/seat/abc', { board, path: '/seat/abc' }],
])('leads to %s for %j', (to, props) => {
  expect(linksIn(createElement(BoardLink, { slug: 'may', ...props }))).toEqual([to])
})

it('links each sticky note to the board until the event is over', () => {
  const topics = [{ id: 'a', title: 'Queues', position: 1, mine: false }]
  const props = { slug: 'may', board: { ...board, topics, secret: 0 }, waiting: [{ id: 'b', title: 'Locks' }] }

  expect(linksIn(createElement(TopicsSoFar, { ...props, past: false }))).toEqual([
    '/events/may/board#topic-a',
    '/events/may/board#propose',
    '/events/may/board',
  ])
  expect(linksIn(createElement(TopicsSoFar, { ...props, past: true }))).toEqual(['/events/may/board'])
})

it.each([true, false])(
  'invites no topics or votes once the event is over, with voting %s on its open board',
  (voting) => {
    const topics = [{ id: 'a', title: 'Queues', position: 1, mine: false }]
    const open = { ...board, stage: 'running', voting, topics, secret: 0 } as const
    const shown = renderToStaticMarkup(createElement(TopicsSoFar, { slug: 'may', board: open, past: true }))

    expect(shown).toContain('See the topics')
    expect(shown).not.toContain('#propose')
  },
)
