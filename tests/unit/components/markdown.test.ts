import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Markdown } from '#components/ui/markdown.tsx'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

function draw(markdown: string, shift?: number): string {
  return renderToStaticMarkup(
    createElement(Markdown, { tree: renderMarkdownOrThrow(markdown).tree, ...(shift !== undefined && { shift }) }),
  )
}

it("keeps headings below the page's own, and within the available levels", () => {
  expect(draw('# One\n\n###### Six')).toMatch(/<h2>One<\/h2>.*<h6>Six<\/h6>/s)
  expect(draw('## Two', 0)).toContain('<h2>Two</h2>')
  expect(draw('### Three', -2)).toContain('<h2>Three</h2>')
})

it('adds nofollow to links to other sites, but not to ours', () => {
  expect(draw('[a](https://example.org)')).toContain('<a href="https://example.org" rel="noopener nofollow ugc">')
  expect(draw('[a](/notes)')).toContain('<a href="/notes">')
})

it('aligns cells with attributes, because the CSP blocks inline styles', () => {
  const html = draw('| a |\n|--:|\n| 1 |')
  expect(html).toContain('align="right"')
  expect(html).not.toContain('style=')
})
