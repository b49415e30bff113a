import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { SearchResults } from '#components/search/search-results.tsx'
import { kindFilterValueOf, withKindFilter } from '#domains/search/view-kind-filter'

const paper = {
  ...{ kind: 'resource' as const, id: '0', title: '<b>Raft</b>', href: '/resources/item/raft', label: 'paper' },
  ...{ event: null, date: '2014-01-01', mentioned: [], draft: false, missing: [] },
}

it('marks matches, and shows markup in a text as text', () => {
  const excerpt = [
    { text: '<i>About</i> ', match: false },
    { text: 'Raft', match: true },
  ]
  const html = renderToStaticMarkup(<SearchResults results={[{ ...paper, excerpt }]} />)
  expect(html).toContain('&lt;b&gt;Raft&lt;/b&gt;')
  expect(html).toContain('&lt;i&gt;About&lt;/i&gt; </span><mark')
  expect(html).toContain('>Raft</mark>')
  expect(html).toContain('Paper · 2014')
})

it('says when a resource came up, and which words it lacks', () => {
  const result = { ...paper, excerpt: [], mentioned: ['2026-09-10', '2026-05-14'], missing: ['slow'] }
  const html = renderToStaticMarkup(<SearchResults results={[result]} />)
  expect(html).toContain('Paper · 2014 · Mentioned in September 2026 and May 2026')
  expect(html).toContain('Doesn’t match: slow')
})

it('changes the kind in a search, and keeps the rest', () => {
  expect(withKindFilter('raft kind:paper before:2024', 'topic')).toBe('raft before:2024 kind:topic')
  expect(withKindFilter('raft kind:topic', '')).toBe('raft')
  expect(kindFilterValueOf('raft kind:Paper')).toBe('paper')
})
