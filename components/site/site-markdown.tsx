import type { ReactNode } from 'react'
import { Markdown, topHeadingLevel } from '#components/ui/markdown.tsx'
import type { SiteText } from '#domains/site/view'

/** Renders one of the site’s Markdown texts, unless it is empty. `under` is the level of the heading above it. */
export function SiteMarkdown({ text, under = 2 }: { text: SiteText; under?: 1 | 2 }): ReactNode {
  if (!text.markdown) return null
  return <Markdown tree={text.tree} shift={under + 1 - topHeadingLevel(text.tree)} />
}
