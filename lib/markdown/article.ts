import rehypeHighlight from 'rehype-highlight'
import rehypeSanitize from 'rehype-sanitize'
import remarkRehype from 'remark-rehype'
import { unified } from 'unified'
import type { Result } from '#lib/result'
import { addHeadingIds, limitHighlighting, lowerHeadings } from './article-transforms.ts'
import { prefixFootnoteLabel } from './footnotes.ts'
import { type Rendered, renderWithProcessor, sanitizeSchema } from './render.ts'
import { linkify } from './wiki.ts'

const footnotes = { footnoteLabel: 'Footnotes', footnoteLabelTagName: 'h2', footnoteLabelProperties: {} }

// Sanitize first. That is safe because the later plugins add only our own classes, ids and spans, no user input.
const processor = unified()
  .use(remarkRehype, footnotes)
  .use(rehypeSanitize, sanitizeSchema)
  .use(() => prefixFootnoteLabel)
  .use(() => lowerHeadings)
  .use(() => addHeadingIds)
  .use(() => limitHighlighting)
  .use(rehypeHighlight, { detect: false })
  .use(linkify, { strict: false })
  .freeze()

/**
 * Parses long-form Markdown into a sanitized tree, when it is saved. Unlike `renderMarkdown`, it starts headings at h2
 * and gives them ids, highlights code (up to a limit), and puts a heading above the footnotes.
 */
export function renderArticle(markdown: string): Result<Rendered> {
  return renderWithProcessor(processor, markdown, 'article')
}

/** Like `renderArticle`, for the site's built-in texts. Throws if the text is rejected, which would be a bug. */
export function mustRenderArticle(markdown: string): Rendered {
  const rendered = renderArticle(markdown)
  if (!rendered.ok) throw new Error(rendered.failure.message)
  return rendered.value
}
