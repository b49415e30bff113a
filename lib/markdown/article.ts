import rehypeHighlight from 'rehype-highlight'
import remarkRehype from 'remark-rehype'
import { unified } from 'unified'
import { perLanguage } from '#lib/language'
import type { Result } from '#lib/result'
import { addHeadingIds, demoteHeadings, limitHighlighting } from './article-transforms.ts'
import { leaveSchemesToSanitizer, type Rendered, renderWithProcessor, sanitizePlugins } from './render.ts'
import { linkify } from './wiki.ts'

// Sanitize first. That is safe because the later plugins add only our own classes, ids and spans, no user input.
const processor = perLanguage(() =>
  unified()
    .use(remarkRehype, { ...leaveSchemesToSanitizer, footnoteLabelTagName: 'h2', footnoteLabelProperties: {} })
    .use(sanitizePlugins)
    .use(() => demoteHeadings)
    .use(() => addHeadingIds)
    .use(() => limitHighlighting)
    .use(rehypeHighlight, { detect: false })
    .use(linkify, { strict: false })
    .freeze(),
)

/** Like `renderMarkdown`, but headings start at h2 and get ids, code is highlighted, and footnotes get a heading. */
export function renderArticle(markdown: string): Result<Rendered> {
  return renderWithProcessor(processor(), markdown, 'article')
}

/** Like `renderArticle`, for the site's built-in texts. Throws if the text is rejected, which would be a bug. */
export function renderArticleOrThrow(markdown: string): Rendered {
  const rendered = renderArticle(markdown)
  if (!rendered.ok) throw new Error(rendered.failure.message)
  return rendered.value
}
