import type { Root } from 'hast'
import type { ReactNode } from 'react'
import { Markdown, topHeadingLevel } from '#components/ui/markdown.tsx'
import { t } from '#lib/translation/t'

export type RenderText = (tree: Root) => ReactNode

const renderMarkdown: RenderText = (tree) => (
  <Markdown tree={tree} shift={2 - topHeadingLevel(tree)} className="entry" />
)

/** Shows a text that isn't saved. Pass `render` if the text's own page shows more than plain Markdown. */
export function TextPreview({
  tree,
  render = renderMarkdown,
}: {
  tree: Root
  render?: RenderText | undefined
}): ReactNode {
  return (
    <section
      aria-label={t('Preview (not saved)')}
      className="min-h-26 min-w-0 rounded-field border border-line bg-surface p-4 sm:p-6 [&_.broken-link]:text-no"
    >
      {tree.children.length > 0 ? render(tree) : <p className="text-muted">{t('Nothing to preview yet.')}</p>}
    </section>
  )
}
