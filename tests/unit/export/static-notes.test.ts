import { expect, it } from 'vitest'
import { renderPageHtml } from '#domains/export/community/view-html'
import { markdownOf } from '#domains/export/community/view-markdown'
import type { StaticPage } from '#domains/export/community/view-static-pages'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const markdown = '## Raft\n\n*5 votes, 10 minutes*\n\n> Why?\n\n- [ ] Read it\n- Logs\n\n### Takeaways\n\n- Elect one'
const page: StaticPage = {
  path: 'events/raft',
  title: 'Chat',
  sections: [{ text: renderMarkdownOrThrow(markdown), source: 'notes:1' }],
}

it('gives notes in the static site the order of their page', () => {
  const html = renderPageHtml(page, { name: 'Us', logo: null, smallPrint: [] }, new Map())
  const words = html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')

  expect(words).toContain('Raft 5 votes · 10 minutes Why? Takeaways Elect one Logs To do ☐ Read it')
})

it('keeps the Markdown of notes as it was written', () => {
  expect(markdownOf(page)).toContain(markdown)
})
