import { expect, it } from 'vitest'
import { lineMarkdown } from '#domains/notes/text/rules'
import { textOf } from '#lib/markdown/excerpt'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

it.each([
  'https://wiki.example.org/wiki/Theory_of_constraints',
  'https://wiki.example.org/wiki/Raft_(algorithm)',
  "https://example.org/~ana/it's_*so*!?a[]=1|2&b={c}^d",
])('publishes %s inside a sentence as it was typed', (address) => {
  const text = `Start with ${address} (and ${address}), then *read* on`
  const { tree } = renderMarkdownOrThrow(lineMarkdown({ kind: 'note', text }))

  expect(tree.children.map(textOf).join('').trim()).toBe(text)
  expect(JSON.stringify(tree).match(/"tagName":"a"/g)).toHaveLength(2)
})
