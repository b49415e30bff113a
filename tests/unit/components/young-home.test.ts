import { createElement, type ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { LeanCoffeeSteps } from '#components/events/lean-coffee-steps.tsx'
import { TopicsSoFar, type TopicsView } from '#components/events/topics-so-far.tsx'
import { paths } from '#lib/paths'
import { cutAtSentence } from '#lib/text/leading-sentences'

const text = (element: ReactElement) => renderToStaticMarkup(element).replace(/<[^>]*>/g, '')

describe('ideas for topics', () => {
  const popular = ['Slow queries', 'Backups & <restores>', 'On call', 'Schema changes', 'Cloud bills']
  const open: TopicsView = { stage: 'before', live: false, proposing: true, voting: true, secret: 0, topics: [] }
  const withTopics = (...titles: string[]) => ({
    ...open,
    topics: titles.map((title, position) => ({ id: title, title, position, mine: false })),
  })
  const section = (board: TopicsView | null, more = {}) =>
    createElement(TopicsSoFar, { board, slug: 'may', past: false, popular, ...more })
  const ideasIn = (element: ReactElement) =>
    popular.filter((idea) => renderToStaticMarkup(element).includes(`href="${paths.proposeIdea('may', idea)}"`))

  it('are the first four popular topics until someone proposes one', () => {
    expect(ideasIn(section(null))).toEqual(popular.slice(0, 4))
    expect(text(section(null))).toMatch(/^What should we talk about\?Slow queriesIdea · Propose it/)
  })

  it('come after proposed and left-over topics, and repeat neither', () => {
    const filled = section(withTopics('slow queries?'), { waiting: [{ id: 'w', title: 'On call' }] })

    expect(ideasIn(filled)).toEqual(['Backups & <restores>', 'Schema changes'])
    expect(text(filled)).toMatch(/^Topics so farslow queries\?On callFrom an earlier eventBackups/)
  })

  it.each([
    ['beside five topics', section(withTopics('A', 'B', 'C', 'D', 'E'))],
    ['once proposing has ended', section({ ...open, proposing: false })],
    ['after the event', section(withTopics('A'), { past: true })],
  ])('are left out %s', (_when, element) => expect(ideasIn(element)).toEqual([]))

  it('leave the heading, the button and the count of hidden topics if there are none', () => {
    expect(text(section(null, { popular: [] }))).toBe('What should we talk about?Propose a topic')
    expect(text(section({ ...open, secret: 2 }, { popular: [] }))).toMatch(/^Topics so farPropose a topic2 topics/)
  })

  it('leave no lone heading on a live event, whose button is further up', () => {
    expect(text(section({ ...open, live: true }, { popular: [] }))).toBe('')
  })
})

it('explains the format with the community’s own timebox', () => {
  expect(text(createElement(LeanCoffeeSteps, { ladder: [300, 180] }))).toContain('Each topic gets five minutes.')
  expect(text(createElement(LeanCoffeeSteps, { ladder: [480] }))).toContain('Each topic gets 8 minutes.')
})

it.each([
  ['We run databases', 'We run databases'],
  ['Like tea? So does Ana. Come and tell us which one you like.', 'Like tea? So does Ana.'],
  ['One long sentence that goes on and on without an end.', 'One long sentence that goes on and on…'],
  ['Hallo! Wir sind jeden 3. Mittwoch im Café am Markt.', 'Hallo!'],
  ['Hi. Come and join us. Led by Prof. Lima and her students.', 'Hi. Come and join us.'],
  ['Welcome. We like logs, e.g. Kafka and all its relatives.', 'Welcome.'],
])('ends an introduction with the last whole sentence that fits: %s', (whole, cut) => {
  expect(cutAtSentence(whole, 40)).toBe(cut)
})
