import { h } from 'hastscript'
import { expect, it } from 'vitest'
import { toMailHtml } from '#lib/markdown/mail-html'
import { toPlainText } from '#lib/markdown/plain-text'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const site = 'https://site.example.org'
const treeOf = (markdown: string) => renderMarkdownOrThrow(markdown).tree

it('writes Markdown as plain text that reads well', () => {
  const text = `# Hello

See you **soon**, at [the bar](https://example.org/bar).
Bring:

- a mug
- friends
  1. one
  2. two

> Quoted

https://example.org/x`
  expect(toPlainText(treeOf(text), site)).toBe(`Hello

See you soon, at the bar (https://example.org/bar).
Bring:

- a mug
- friends
  1. one
  2. two

> Quoted

https://example.org/x`)
})

it('writes Markdown as HTML with inline styles, and nothing that is not listed', () => {
  const html = toMailHtml(
    treeOf('Hi **you** <script>alert(1)</script> & [x](https://example.org/?a=1&b=2) [y](javascript:alert)'),
    site,
  )
  expect(html).toContain('<strong>you</strong>')
  expect(html).toContain('href="https://example.org/?a=1&amp;b=2"')
  expect(html).not.toMatch(/<script|="javascript:/)
})

it('escapes what could start a tag, start an entity or end an attribute', () => {
  const tree = h(null, h('p', `<b> &lt; "'`), h('a', { href: 'https://example.org/"x&' }, '</a>'))

  expect(toMailHtml(tree, site, 'red')).toMatch(
    /^<p [^>]+>&lt;b&gt; &amp;lt; &quot;&#39;<\/p><a class="link" href="https:\/\/example.org\/&quot;x&amp;" style="color:red;text-decoration:underline">&lt;\/a&gt;<\/a>$/,
  )
})

it('keeps only the words of unlisted elements, and only listed attributes', () => {
  const tree = h(
    null,
    h('script', '<i>'),
    h('constructor', 'a'),
    { type: 'comment', value: 'hidden' },
    { type: 'raw', value: '<u>' },
    h('ol', { start: 0, id: 'x', style: 'color:red' }, h('li', { value: 3, onClick: 'x()' }, h('em', 'b'))),
    h('br', { id: 'y' }),
    h('a', { href: '#note' }, '1'),
    h('a', { href: '/back', dataFootnoteBackref: '' }, '↩'),
  )

  expect(toMailHtml(tree, site)).toBe(
    '&lt;i&gt;a<ol start="0" style="margin:0 0 16px;padding:0 0 0 24px"><li value="3" style="margin:0 0 4px"><em>b</em></li></ol><br>1',
  )
})
