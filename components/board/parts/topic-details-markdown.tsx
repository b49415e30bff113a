'use client'

import { type ReactNode, useMemo } from 'react'
import { Markdown, NewTabLink } from '#components/ui/markdown.tsx'
import { renderMarkdown } from '#lib/markdown/render'

/** Headings in a topic's details are lowered by this many levels, because the topic's title is a level 3 heading. */
const headingShift = 3

/**
 * Renders a topic's details as sanitized Markdown (rule 11 in docs/architecture.md). The browser parses them, because
 * the board's event stream sends raw text.
 */
export default function TopicDetailsMarkdown({ details, plain }: { details: string; plain: ReactNode }): ReactNode {
  const rendered = useMemo(() => renderMarkdown(details), [details])
  if (!rendered.ok) return plain
  return (
    <div dir="auto" className="topic-details">
      <Markdown tree={rendered.value.tree} shift={headingShift} components={{ a: NewTabLink }} />
    </div>
  )
}
