'use client'

import { type ComponentProps, type ReactNode, useMemo } from 'react'
import { Markdown, MarkdownLink } from '#components/ui/markdown.tsx'
import { renderMarkdown } from '#lib/markdown/render'

/** Headings in details are shifted down by this many levels, because card titles are level 3. */
const headingShift = 3

/** A topic's details as Markdown, parsed in the browser because they come with the live state (rule 11). */
export default function DetailsMarkdown({ details, plain }: { details: string; plain: ReactNode }): ReactNode {
  const rendered = useMemo(() => renderMarkdown(details), [details])
  if (!rendered.ok) return plain
  return (
    <div dir="auto" className="topic-details">
      <Markdown tree={rendered.value.tree} shift={headingShift} components={{ a: NewTabLink }} />
    </div>
  )
}

/** Links open in a new tab, so that the board stays open. */
function NewTabLink(props: ComponentProps<'a'>): ReactNode {
  return <MarkdownLink {...props} target="_blank" />
}
