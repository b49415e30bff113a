import * as fc from 'fast-check'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { plainDetailsOf } from '#components/board/parts/labels-and-formatting.ts'
import { Markdown } from '#components/ui/markdown.tsx'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { toMailHtml } from '#lib/markdown/mail-html'
import { toPlainText } from '#lib/markdown/plain-text'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const site = 'https://site.example.org'
const entities: Record<string, string> = { '&lt;': '<', '&gt;': '>', '&amp;': '&', '&quot;': '"' }

/** What a reader sees of some HTML. */
const visible = (html: string) =>
  html
    .replace(/\s+/g, ' ')
    .replace(/<br\/?> ?/g, '\n')
    .replace(/<[^>]*>/g, '')
    .replace(/&\w+;/g, (entity) => entities[entity] ?? entity)
    .trim()

function shown(markdown: string, render = renderMarkdownOrThrow) {
  const { tree } = render(markdown)
  const page = renderToStaticMarkup(createElement(Markdown, { tree }))
  const [html, text] = [toMailHtml(tree, site), toPlainText(tree, site)]
  return { page, html, text, all: [visible(page), visible(html), text] }
}

it.each([
  'Return List<String> or Map<K, List<V>>.',
  '<Suspense>\nwas our first topic.',
  '<!-- maybe --> <?php echo 1 ?> <your name>',
  '<std::vector> and <T: Clone>',
  'Tables of 3~5 or 7~9 people.',
  '2*3*4, a*b + c*d, 2**8 or 2**16',
  '18:00 Doors\n18:30 Voting\n19:30 Pizza',
  '[Ana]: agreed',
  '[^later]: Ask about parking',
  '[Ana][1] or [^1]',
  'handlers[i](event)',
  '[Slides](TBD) ![Map](map.png) [Join](zoommtg://example.org/1)',
])('shows %j as typed', (typed) => expect(shown(typed).all).toEqual([typed, typed, typed]))

it.each([
  ['Tea Chat  \nMain Street 1\\\n12345 Town\r\nUSA\rEarth', 'Tea Chat\nMain Street 1\n12345 Town\nUSA\nEarth'],
  ['**Tea Chat**\n*Main Street*', 'Tea Chat\nMain Street'],
  ['\uFEFFf[i](x)', 'f[i](x)'],
  ['- [x] Book the room', '☑ Book the room'],
  ['1. [ ] Order pizza', '☐ Order pizza'],
  ['```npm install\n```', 'npm install'],
  ['[Map](/map "Second floor")', '(Second floor)'],
])('shows %j with %j', (typed, expected) => {
  for (const text of shown(typed).all) expect(text).toContain(expected)
})

it.each([
  ['3. Talk\n4. Pizza', /<ol start="3"/],
  ['0. Doors', /<ol start="0"/],
  ['2019. Founded\n2024. Moved\n2025. Grew', /start="2019".*<li value="2024"/s],
  ['3. Bronze\n2. Silver\n1. Gold', /start="3".*value="2".*value="1"/s],
])('keeps the numbers of %j', (typed, numbers) => {
  const html = expect.stringMatching(numbers)
  expect(shown(typed)).toMatchObject({ page: html, html, text: typed })
})

it.each([
  ['1. a\n1. b', '1. a\n2. b'],
  ['At ~~6 PM~~ 7 PM', 'At ~~6 PM~~ 7 PM'],
  ['Room 1[^a]\n\n[^a]: Upstairs', 'Room 1[1]\n\nFootnotes\n\n1. Upstairs'],
  ['a|b|c\n-|-|-\n1||3|4', 'a | b | c |\n1 |  | 3 | 4'],
  ['![Our table](/a.png) ![](/b.png)', `Our table (${site}/a.png) Picture (${site}/b.png)`],
  ['[![Our table](/a.png)](/b)', `Our table (${site}/b)`],
  ['[](https://example.org/a) www.example.org', 'https://example.org/a www.example.org'],
])('writes %j in plain text as %j', (typed, text) => expect(shown(typed).text).toBe(text))

it.each([
  ['/conduct', `${site}/conduct`],
  ['www.example.org/map', 'https://www.example.org/map'],
  ['example.org:8443', 'https://example.org:8443'],
  ['//example.org/map', 'https://example.org/map'],
  ['ana@example.org', 'mailto:ana@example.org'],
  ['Tel:+12025550102', 'tel:+12025550102'],
  ['+1-202-555-0102', 'tel:+1-202-555-0102'],
  ['sms:+12025550102', 'sms:+12025550102'],
])('links %s to %s', (target, url) => {
  const inline = `[Here](${target})`
  const ways = [shown(inline), shown(inline, renderArticleOrThrow), shown(`[Here][1]\n\n[1]: ${target}`)]
  for (const { page, html, text } of ways) {
    expect(page).toContain(`href="${url.replace(site, '')}"`)
    expect(html).toContain(`href="${url}"`)
    expect(text).toBe(`Here (${url.replace(/^\w+:(?!\/)/, '')})`)
  }
})

it('links a bare email address', () => {
  expect(shown('Ask a_b+c@example.org.').page).toContain('href="mailto:a_b+c@example.org"')
})

it('keeps the same characters in the gist of a topic', () => {
  expect(plainDetailsOf('**3~5** ~~or~~\n`snake_case` 2*3')).toBe('3~5 or snake_case 2*3')
})

it('joins wrapped lines in articles, and links them by slug', () => {
  expect(shown('List<T> in\n[Raft](raft)', renderArticleOrThrow).page).toContain('List&lt;T&gt; in\n<a href="raft">')
})

it('loses no word on the page, in an HTML email or in a text email', async () => {
  // Each W becomes a word of its own. URLs, names of references and of languages are markup, so they have none.
  const pieces = fc.constantFrom(
    ...['W', ' W ', '\n', '\n\n', ' ', '    ', ...'<>*_~|[]!"\\', '**', '~~', '`W`', '<W>', '</W>', '<W W="W">'],
    ...[
      '<!-- W',
      '-->',
      '<?W',
      '<W:W>',
      '\n# ',
      '\n> ',
      '\n- ',
      '\n7. ',
      '\n- [x] ',
      '\n---\n',
      '\n```W W\n',
      '\n```\n',
    ],
    ...['\n\nW|W\n-|-\n', 'W|W|W', '[W](W)', '[W](/a "W")', '](/a)', '](W)', '![W](/a)', '[W][a]', '[^a]', '[^b]'],
    ...['\n\n[W]: W\n', '\n\n[a]: /a "W"\n', '\n\n[a]: W\n', '\n[^a]: W ', '\n[^b]: W ', '\n[^W]: W '],
  )
  const wordsIn = (text: string) => new Set(text.match(/w\d+w/g))
  await fc.assert(
    fc.property(fc.array(pieces, { maxLength: 25, size: 'max' }), (parts) => {
      let count = 0
      const typed = parts.join('').replaceAll('W', () => `w${count++}w`)
      fc.pre(!typed.includes('~~~'))
      for (const text of shown(typed).all) expect(wordsIn(text), typed).toEqual(wordsIn(typed))
    }),
    { numRuns: 1_000 },
  )
})
