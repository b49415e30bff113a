import { expect, it } from 'vitest'
import { distinctUrlsIn, urlsOfLine } from '#domains/board/view/extract-urls'

it('finds each address in a line once, without the punctuation around it', () => {
  expect(distinctUrlsIn('Read https://example.org/raft, then (http://example.org/b_(c)).')).toEqual([
    'https://example.org/raft',
    'http://example.org/b_(c)',
  ])
  expect(distinctUrlsIn('HTTPS://example.org/a and HTTPS://example.org/a!')).toEqual(['HTTPS://example.org/a'])
  expect(distinctUrlsIn('ftp://example.org, javascript:alert(1), https://')).toEqual([])
})

it('takes a line of kind `link` as one address', () => {
  for (const text of ['https://en.wikipedia.org/wiki/Apple_Inc.', 'https://en.wikipedia.org/wiki/Yahoo!'])
    expect(urlsOfLine({ kind: 'link', text })).toEqual([text])
  expect(urlsOfLine({ kind: 'note', text: 'Read https://example.org/a.' })).toEqual(['https://example.org/a'])
})
