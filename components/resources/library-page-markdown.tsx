import type { Root } from 'hast'
import type { ComponentProps, ReactNode } from 'react'
import { Markdown } from '#components/ui/markdown.tsx'
import { t } from '#lib/translation/t'

type Heading = 'h2' | 'h3' | 'h4'

function createAnchoredHeading(Tag: Heading) {
  return function AnchoredHeading({ id, children }: ComponentProps<Heading>): ReactNode {
    if (!id?.startsWith('s-')) return <Tag id={id}>{children}</Tag>
    return (
      <Tag id={id} dir="auto">
        {children}{' '}
        <a href={`#${id}`} className="heading-anchor" aria-label={t('Link to this section')} aria-describedby={id}>
          #
        </a>
      </Tag>
    )
  }
}

const headings = { h2: createAnchoredHeading('h2'), h3: createAnchoredHeading('h3'), h4: createAnchoredHeading('h4') }

export function LibraryPageMarkdown({ tree }: { tree: Root }): ReactNode {
  return <Markdown tree={tree} shift={0} className="entry" components={headings} />
}
