import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import TopicDetailsMarkdown from '#components/board/parts/topic-details-markdown.tsx'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'

const drawn = (details: string) =>
  renderToStaticMarkup(createElement(TopicDetailsMarkdown, { details, plain: createElement('p', null, 'as typed') }))

it("renders Markdown with headings below the card's title, and opens links in a new tab", () => {
  const html = drawn('# Why\n\nBecause **clocks** [lie](https://clocks.example.org).\n\n- skew\n- drift')
  expect(html).toContain('<h4>Why</h4>')
  expect(html).toContain('<strong>clocks</strong>')
  expect(html).toMatch(/<a(?=[^>]* target="_blank")(?=[^>]* rel="noopener nofollow ugc")[^>]*>lie<\/a>/)
  expect(html).toContain('<li>skew</li>')
})

it('never renders HTML from people, and shows Markdown as typed if it would take too long to render', () => {
  const html = drawn('<b onclick="x()">hi</b> ![](https://x.example.org/a.png)')
  expect(html).toContain('&lt;b onclick=&quot;x()&quot;&gt;hi&lt;/b&gt;')
  expect(html).not.toMatch(/<b|<img/)
  expect(drawn('> '.repeat(900))).toBe('<p>as typed</p>')
})

it("shows the text as typed until the page's script runs", () => {
  const html = renderToStaticMarkup(createElement(TopicDetailsText, { details: '**Bold** and https://x.example.org/' }))
  expect(html).toContain('**Bold**')
  expect(html).toContain('href="https://x.example.org/"')
})
