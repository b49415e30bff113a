import rehypeHighlight from 'rehype-highlight'
import rehypeSanitize from 'rehype-sanitize'
import remarkRehype from 'remark-rehype'
import { unified } from 'unified'
import type { Result } from '../result.ts'
import { leaveCodePlain, lowerHeadings, nameHeadings } from './article-steps.ts'
import { prefixFootnoteLabel } from './footnotes.ts'
import { type Rendered, renderBy, schema } from './render.ts'
import { makeLinks } from './wiki.ts'

const footnotes = { footnoteLabel: 'Footnotes', footnoteLabelTagName: 'h2', footnoteLabelProperties: {} }

// Sanitizing comes first: the later steps add classes, ids and spans of our own, and no user input.
const processor = unified()
  .use(remarkRehype, footnotes)
  .use(rehypeSanitize, schema)
  .use(() => prefixFootnoteLabel)
  .use(() => lowerHeadings)
  .use(() => nameHeadings)
  .use(() => leaveCodePlain)
  .use(rehypeHighlight, { detect: false })
  .use(makeLinks, { strict: false })
  .freeze()

/**
 * Parses long-form Markdown into a sanitized tree, when it is saved. As `renderMarkdown`, plus: headings start below the
 * page's own and have ids, code is highlighted (up to a limit), and footnotes have a heading.
 */
export function renderArticle(markdown: string): Result<Rendered> {
  return renderBy(processor, markdown, 'article')
}

/** As `renderArticle`, for text of our own. Throws on a refusal, which would be a bug. */
export function mustRenderArticle(markdown: string): Rendered {
  const rendered = renderArticle(markdown)
  if (!rendered.ok) throw new Error(rendered.failure.message)
  return rendered.value
}
