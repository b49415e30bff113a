import type { Root } from 'hast'
import type { ReactNode } from 'react'
import { Markdown, topHeadingLevel } from '#components/ui/markdown.tsx'
import { t } from '#lib/translation/t'

export function TextPreview({ tree }: { tree: Root }): ReactNode {
  return (
    <section
      aria-label={t('Preview (not saved)')}
      className="min-h-26 min-w-0 rounded-field border border-line bg-surface p-4 sm:p-6"
    >
      {tree.children.length > 0 ? (
        <Markdown
          tree={tree}
          shift={2 - topHeadingLevel(tree)}
          className="entry [&_.broken-link]:text-no [&_.broken-link]:underline [&_.broken-link]:decoration-wavy"
        />
      ) : (
        <p className="text-muted">{t('Nothing to preview yet.')}</p>
      )}
    </section>
  )
}
