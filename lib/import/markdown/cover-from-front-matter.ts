import { popFrontMatterField } from './front-matter.ts'
import type { Document } from './parse-into-sections.ts'
import { toSiteMarkdown } from './to-site-markdown.ts'

/** The picture that the front matter names, as Markdown; empty if there is none. */
export function coverOf(document: Document): string {
  const cover = popFrontMatterField(
    document.data,
    'image',
    'cover',
    'cover_image',
    'heroimage',
    'featured_image',
    'thumbnail',
  )
  if (!cover) return ''
  const start = { line: cover.line, column: 1 }
  const picture = { type: 'image', alt: '', url: cover.values[0] ?? '', position: { start, end: start } } as const
  return toSiteMarkdown([{ type: 'paragraph', children: [picture] }], document, 'article')
}
