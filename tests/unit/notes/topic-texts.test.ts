import { expect, it } from 'vitest'
import {
  keepsOtherParts,
  type TopicText,
  topicTextsOf,
  withTopicText,
  withTypedTakeaway,
} from '#domains/notes/topics/rules-topic-texts'
import { takeawaysOf } from '#domains/notes/topics/view'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const clocks = '## Clocks\n\n````\n```\n## No topic\n````\n\n### Decisions\n\n- Use two'
const notes = `Welcome\n\n${clocks}\n\n\n## Queues\n\nTakeaway: Bound them.\n\n## Not reached\n\n- Tea\n`
const topicAt = (at: number, markdown = notes) => topicTextsOf(markdown)[at] as TopicText

it('finds each topic’s text, and no heading in a code block', () => {
  expect(topicTextsOf(notes)).toMatchObject([
    { text: clocks, hasTakeaway: false },
    { text: '## Queues\n\nTakeaway: Bound them.', hasTakeaway: true },
  ])
})

it('replaces a topic, and keeps every other character', () => {
  expect(withTopicText(notes, topicAt(0), '## Time')).toBe(notes.replace(clocks, '## Time'))
})

it.each([
  ['## Queues\n\n## A second topic', true],
  ['## Queues\n\n```\nopen', false],
  ['No heading', false],
  ['# Above the others', false],
])('whether %j keeps the other parts: %s', (text, keeps) => {
  expect(keepsOtherParts(notes, topicAt(1), withTopicText(notes, topicAt(1), text))).toBe(keeps)
})

it.each([
  '## Big',
  '**bold** and `code`',
  '[ ] a box',
  '[a](b)',
  '<b>tag</b>',
  '1. first',
  '> quoted',
  '```',
  '$a$ or $b$',
])('keeps the takeaway %j as text', (typed) => {
  const after = withTopicText(notes, topicAt(0), withTypedTakeaway(topicAt(0), typed))

  expect(takeawaysOf(renderMarkdownOrThrow(after).tree)).toEqual([typed, 'Bound them.'])
  expect(withTypedTakeaway(topicAt(0, after), typed)).toBe(topicAt(0, after).text)
})

it.each([
  'Clocks\n------\n\n- Drift\n\nQueues\n------',
  '# Clocks\n\nDrift',
  '## Topics discussed\n\n### Clocks\n\n### Queues',
  '## Clocks\n\n### Takeaways\n\n## Queues',
  '## Clocks\n\n```\nnever closed',
  '###### Clocks\n\n- Drift',
])('puts a takeaway under the first topic of %j', (markdown) => {
  const topic = topicAt(0, markdown)
  const after = withTopicText(markdown, topic, withTypedTakeaway(topic, 'Use two.'))

  expect(topicAt(0, after)).toMatchObject({ title: 'Clocks', hasTakeaway: true })
})
