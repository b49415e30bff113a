import * as fc from 'fast-check'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Markdown } from '#components/ui/markdown.tsx'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { pictureMarkdown, picturesIn } from '#lib/markdown/links'
import { toMailHtml } from '#lib/markdown/mail-html'
import { toPlainText } from '#lib/markdown/plain-text'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const url = '/pictures/4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11'
const site = 'https://example.org'
const drawn = (markdown: string, render = renderMarkdownOrThrow) =>
  renderToStaticMarkup(createElement(Markdown, { tree: render(markdown).tree }))

it('shows a stored picture in notes and pages', () => {
  for (const render of [renderMarkdownOrThrow, renderArticleOrThrow])
    expect(drawn(`![Our table](${url})`, render)).toContain(`<img src="${url}" alt="Our table"/>`)
  expect(drawn(`![][it]\n\n[it]: ${url}`)).toContain(`<img src="${url}" alt="Picture"/>`)
})

it.each([`${site}${url}`, `//example.org${url}`, `${url}/../../api/time`, `${url}?size=small`, '/logo'])(
  'only links to the picture %s',
  (other) => {
    expect(drawn(`![Our table](${other})`)).toMatch(/<p><a [^>]+>Our table<\/a><\/p>/)
  },
)

it('links to a stored picture in emails', () => {
  const { tree } = renderMarkdownOrThrow(`See ${pictureMarkdown({ url, alt: 'Tea & <cake>' })}.`)
  expect(toPlainText(tree, site)).toBe(`See Tea & <cake> (${site}${url}).`)
  expect(toMailHtml(tree, site)).toMatch(
    new RegExp(`<a [^>]*href="${site}${url}"[^>]*>Tea &\\S+; &\\S+;cake&\\S+;</a>`),
  )
})

it('reads back any description that it has written', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...'ab []\\()!*_`<&~') }), (alt) => {
      expect(picturesIn(pictureMarkdown({ url, alt }))).toEqual([{ url, alt }])
    }),
  )
})

it('keeps a picture whose description is too long to save', () => {
  const picture = { url, alt: 'Our [long] table. '.repeat(500) }
  expect(picturesIn(pictureMarkdown(picture))).toEqual([picture])
})
