import { expect, it } from 'vitest'
import {
  type DiscussedTitle,
  findRecurringTopics,
  isSameTopic,
  similarityKeywordsOf,
} from '#domains/search/rules-title-similarity'

it('searches for the keywords in lower case, without punctuation', () => {
  expect(similarityKeywordsOf('How do we TEST our micro-services?')).toBe('test micro services')
  expect(similarityKeywordsOf('What’s a Züri Größe%_\\')).toBe('züri größe')
  expect(similarityKeywordsOf('Что такое Кафка')).toBe('что такое кафка')
  expect(similarityKeywordsOf('分布式系统')).toBe('分布式系统')
  expect(similarityKeywordsOf('हिन्दी में')).toBe('हिन्दी में')
})

it('searches for nothing with fewer than three letters', () => {
  for (const typed of ['', '  ', 'ab', 'How do we', 'a b', '%%%', '👩‍👩‍👧‍👦', 'x%_', '\\\\\\'])
    expect(similarityKeywordsOf(typed), typed).toBeNull()
})

it('recognizes a topic in nearly the same words', () => {
  expect(isSameTopic('How do we test microservices?', 'Testing our microservices')).toBe(true)
  expect(isSameTopic('Hiring', 'hiring?')).toBe(true)
  expect(isSameTopic('Who are we?', 'Who are we')).toBe(true)
  expect(isSameTopic('Event sourcing', 'Event flows')).toBe(false)
  expect(isSameTopic('Hiring juniors', 'Hiring a designer')).toBe(false)
  expect(isSameTopic('???', '!!!')).toBe(false)
})

const meetings = (...titles: string[][]): DiscussedTitle[] =>
  titles.flatMap((one, at) => one.map((title) => ({ title, meetingId: `meeting ${at}` })))

it('suggests topics of at least two events under their latest title, most frequent first', () => {
  const talked = meetings(
    ['Remote work', 'Hiring'],
    ['Hiring?', 'Tea'],
    ['How about remote work', 'Pairing'],
    ['The remote work'],
  )
  expect(findRecurringTopics(talked, 5)).toEqual(['Remote work', 'Hiring'])
  expect(findRecurringTopics(talked, 1)).toEqual(['Remote work'])
})

it('suggests no topic of a single event, whatever its titles', () => {
  expect(findRecurringTopics(meetings(['Tea', 'Tea?', 'tea'], ['Coffee'], ['???'], ['???']), 5)).toEqual([])
  expect(findRecurringTopics([], 5)).toEqual([])
})

it('distinguishes titles that only begin alike', () => {
  expect(findRecurringTopics(meetings(['Event sourcing'], ['Event flows']), 5)).toEqual([])
})

it('suggests topics in any script', () => {
  expect(findRecurringTopics(meetings(['アジャイル開発'], ['アジャイル開発？']), 5)).toEqual(['アジャイル開発'])
  expect(findRecurringTopics(meetings(['الخدمات المصغرة'], ['الخدمات المصغرة؟']), 5)).toEqual(['الخدمات المصغرة'])
})
