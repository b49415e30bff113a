import { expect, it } from 'vitest'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { toPlainText } from '#lib/markdown/plain-text'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { linksIn, wikiNameOf } from '#lib/markdown/wiki'

const plain = (markdown: string) => toPlainText(renderMarkdownOrThrow(markdown).tree, 'https://example.org')

it('gives a name an address that works in an email', () => {
  expect(plain('Read [[Q&A: clocks|this]].')).toBe('Read this (https://example.org/go?to=Q%26A%3A%20clocks).')
})

it.each(['rows[[1]]', 'if [[ -f file ]]', '[[1,2],[3,4]]', '[[]]', '[[|a]]'])('leaves %s as typed', (typed) => {
  expect(plain(typed)).toBe(typed)
})

it('allows spaces around a name on a page', () => {
  expect(linksIn(renderArticleOrThrow('[[ Clocks ]] [[ ]]').tree).map(wikiNameOf)).toEqual(['Clocks'])
})
