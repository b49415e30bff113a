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

const [link, footnote] = ['[1]: https://example.org/study', '[^size]: Only nine\n    kettles.']
const kettles = '## Kettles\n\nSee [the study][1].[^size]'

it.each([
  [`They chip.\n\n${link}\n${footnote}`, 'They chip.'],
  [`${link}\n\n${footnote}\n\nThey chip.`, 'They chip.'],
  [`> They\n>\n> ${link}\n\n${footnote}\n\nchip.`, '> They\n>\n\nchip.'],
  [`[Ana]: agreed\n\n${link}\n${footnote}`, '[Ana]: agreed'],
])('keeps the definitions in %j out of the topic’s text, and in the notes', (body, text) => {
  const before = `${kettles}\n\n## Mugs\n\n${body}`
  const mugs = topicAt(1, before)
  const after = withTopicText(before, mugs, '## Cups')

  expect(mugs.text).toBe(`## Mugs\n\n${text}`)
  expect(after).toBe(`${kettles}\n\n## Cups\n\n${link}\n\n${footnote}`)
  expect(keepsOtherParts(before, mugs, after)).toBe(true)
  expect(keepsOtherParts(before, mugs, withTopicText(before, mugs, '## Cups\n\n```'))).toBe(false)
})

it('moves a definition that is no longer used to the topic that used it', () => {
  const before = `${kettles}\n\n## Mugs\n\n${link}\n\n${footnote}`
  const after = withTopicText(before, topicAt(0, before), '## Kettles\n\nSmall.[^size]')

  expect(after).toBe(`## Kettles\n\nSmall.[^size]\n\n${link}\n\n## Mugs\n\n${footnote}`)
  expect(keepsOtherParts(before, topicAt(0, before), after)).toBe(true)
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
