import { describe, expect, it } from 'vitest'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { textOf } from '#lib/markdown/excerpt'
import { withHeadingLinks } from '#lib/markdown/headings'
import { toPlainText } from '#lib/markdown/plain-text'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { splitAtLinks } from '#lib/markdown/segments'
import { asWebUrl, withCleanUrls } from '#lib/markdown/urls'
import { linksIn } from '#lib/markdown/wiki'
import { withoutTrackingParameters } from '#lib/tracking'

const links = (markdown: string) =>
  linksIn(renderMarkdownOrThrow(markdown).tree).map((link) => [textOf(link), link.properties.href])

describe('an address without https://', () => {
  it.each([
    'example.org',
    'example.org/paper',
    'docs.example.org/a_(b)?c=1#d',
    'example.de/kaffee',
    'example.org:8080/a',
  ])('becomes a link: %s', (typed) => {
    expect(links(`Read (${typed}), or ${typed}.`)).toEqual(Array(2).fill([typed, `https://${typed}`]))
    expect(asWebUrl(typed)).toBe(`https://${typed}`)
  })

  it.each([
    ...['Node.js', 'Node.js/Deno', 'ASP.NET', 'README.md', 'main.rs', 'lib/site.io', 'java.io.File', 'e.g./i.e.'],
    ...['`example.org`', 'ftp://example.org', 'log.dev(1)', '1.5/2.0', 'example.organic'],
  ])('is not seen in %s', (typed) => expect(links(typed)).toEqual([]))

  it('is shown once in plain text', () => {
    expect(toPlainText(renderMarkdownOrThrow('See example.org/a.').tree, 'https://example.org')).toBe(
      'See example.org/a.',
    )
  })
})

describe('tracking parameters', () => {
  it.each([
    ['https://example.org/a?utm_source=x&id=1&fbclid=y#b', 'https://example.org/a?id=1#b'],
    ['https://youtu.be/a?si=x&t=9', 'https://youtu.be/a?t=9'],
    ['https://example.org/?si=1&my_utm_x=2', 'https://example.org/?si=1&my_utm_x=2'],
    ['https://example.org/#/a?utm_source=x', 'https://example.org/#/a?utm_source=x'],
  ])('are dropped from %s', (url, clean) => expect(withoutTrackingParameters(url)).toBe(clean))

  it('leave the words and the target of a link', () => {
    const query = '?utm_source=x'
    expect(links(`https://example.org/a${query} [b](example.org/b${query}) example.org/c${query}`)).toEqual([
      ['https://example.org/a', 'https://example.org/a'],
      ['b', 'https://example.org/b'],
      ['example.org/c', 'https://example.org/c'],
    ])
    expect(withCleanUrls(`Raft: example.org/c${query}, and more`)).toBe('Raft: example.org/c, and more')
  })
})

it('links the names and addresses in a note on a board', () => {
  expect(splitAtLinks('[[Raft|This]] and example.org/a')).toMatchObject([
    { text: 'This', href: '/go?to=Raft' },
    { text: ' and ' },
    { text: 'example.org/a', href: 'https://example.org/a' },
  ])
})

it.each(['|', '\\|'])('keeps a link with %s in one cell of a table', (bar) => {
  const { tree } = renderMarkdownOrThrow(`| A | B |\n| - | - |\n| See [[Raft${bar}this]] *now* | [[Paxos${bar}that]] |`)
  expect(toPlainText(tree, 'https://example.org')).toBe(
    'A | B\nSee this (https://example.org/go?to=Raft) now | that (https://example.org/go?to=Paxos)',
  )
})

it('leads a link to a heading of its own text', () => {
  const markdown = '[a](#café--co) [[#Café & Co]] [b](#again-1) [c](#100%)\n\n## Café & Co\n\n## Again\n\n## Again'
  for (const [{ tree }, prefix] of [
    [renderMarkdownOrThrow(markdown), 'h'],
    [renderArticleOrThrow(markdown), 's'],
  ] as const) {
    const linked = withHeadingLinks(tree)
    const hrefs = linksIn(linked).map(({ properties }) => properties.href)
    expect(hrefs).toEqual([`#${prefix}-café--co`, `#${prefix}-café--co`, `#${prefix}-again-1`, '#100%25'])
    for (const id of [`${prefix}-café--co`, `${prefix}-again-1`])
      expect(JSON.stringify(linked)).toContain(`"id":"${id}"`)
  }
})
