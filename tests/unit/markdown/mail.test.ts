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
