import { createElement } from 'react'
import { expect, it } from 'vitest'
import { AllTopicsContext } from '#components/board/parts/render-all-topics-context.ts'
import { TopicList } from '#components/board/topics/list.tsx'
import { aBoard, act, by } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from './cards.ts'

const titles = Array.from({ length: 20 }, (_, at) => `What topic ${at + 1} is about`)
const board = titles.reduce(
  (so, title, at) => act(so, by('mo'), { type: 'propose', id: `topic-${at}`, title, details: '' }),
  act(aBoard(), by('mo'), { type: 'set-phase', phase: 'voting' }),
)

it('starts with what fills the window; without scripts, a link leads to all topics', () => {
  const html = shownTo('ana', board, TopicList, { status: 'open', title: 'Topics' })
  const [first = '', rest = ''] = html.split('<noscript')
  expect(first.match(/aria-label="Vote for/g)).toHaveLength(18)
  expect(wordsOf(first)).not.toContain('What topic 19 is about')
  expect(rest).toContain('href="?all=1#list-open"')
  expect(wordsOf(rest)).toContain('See all 20 topics')
})

it('shows all topics to people who followed that link', () => {
  const line = { below: 19, item: 'as far as time goes' }
  const list = createElement(TopicList, { status: 'open', title: 'Topics', line })
  const html = shownTo('ana', board, AllTopicsContext.Provider, { value: true, children: list })
  expect(html.match(/aria-label="Vote for/g)).toHaveLength(20)
  expect(wordsOf(html)).toMatch(/What topic 19 is about.*as far as time goes.*What topic 20 is about/)
  expect(html).not.toContain('<noscript')
})

it('first renders what fills the window, if there is more', () => {
  const html = shownTo('ana', board, TopicList, { status: 'open', title: 'Topics' })
  const awaited = /<link rel="expect" href="#([^"]+)" blocking="render"\/>/.exec(html)?.[1]
  const painted = html.slice(0, html.indexOf(`id="${awaited}"`))
  expect(painted.match(/<\/li>/g)).toHaveLength(18)
  const few = shownTo('ana', aBoard(), TopicList, { status: 'open', title: 'Topics' })
  expect(few).not.toContain('rel="expect"')
})
