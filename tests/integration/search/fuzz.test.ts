import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { searchSite } from '#domains/search/queries'
import { similarityKeywordsOf } from '#domains/search/rules-title-similarity'
import { createHighlightMatcher, markMatches } from '#domains/search/view'
import { visitor } from '#lib/auth/actor'
import { anEvent, codeOf } from '#tests/support/community/factories'
import { damaged, fuzz } from '#tests/support/text/fuzz'

const samples = [
  'raft "leader election" -paxos',
  'kind:event tag:c++ after:2024-05 before:2999',
  'colour 分散',
  'that F# paper from last spring, two years ago in vue.js',
]

// The last two grow many times as long when they are normalized.
const pieces = [
  'kind:',
  'before:',
  '-',
  "'",
  '!',
  '&',
  '|',
  '(',
  ':*',
  '<->',
  '%',
  ' constructor ',
  ' 99 years ago ',
  'ab ',
  '\u0301',
  '\u093e',
  '㌖',
  'ﷺ',
]

it('answers any search promptly, with results or with what is wrong', async () => {
  await anEvent({ title: 'Raft and leader election' })
  await fuzz(fc.oneof(damaged(samples, pieces, 8), damaged(samples, pieces, 250)), 200, async (q) => {
    expect(['ok', 'too-long', 'bad-date', 'nothing-to-find']).toContain(codeOf(await searchSite(visitor, q)))
  })
})

it('marks matches in any long text promptly, and loses none of it', async () => {
  await fuzz(damaged(samples, pieces, 50_000), 60, (text) => {
    const marked = markMatches(text, createHighlightMatcher(['raft']))
    expect(marked.map((part) => part.text).join('')).toBe(text)
    expect(similarityKeywordsOf(text) ?? '').not.toMatch(/['\\\0]/)
  })
})
