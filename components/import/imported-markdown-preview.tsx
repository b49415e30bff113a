import type { ReactNode } from 'react'
import { Markdown, NewTabLink } from '#components/ui/markdown.tsx'
import type { ReportText } from '#domains/import/view'
import { renderMarkdown } from '#lib/markdown/render'

/** Renders one Markdown text of an imported item as the site will show it. */
export default function ImportedMarkdownPreview({ text: { label, markdown, kind } }: { text: ReportText }): ReactNode {
  const rendered = renderMarkdown(markdown, kind)
  return (
    <div dir="auto" className="grid min-w-0 gap-1">
      <p className="eyebrow">{label}</p>
      {rendered.ok ? (
        <Markdown tree={rendered.value.tree} shift={1} className="min-w-0" components={{ a: NewTabLink }} />
      ) : (
        <p className="whitespace-pre-line">{markdown}</p>
      )}
    </div>
  )
}
