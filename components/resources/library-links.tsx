import type { ReactNode } from 'react'
import { IconListRow } from '#components/search/icon-list-row.tsx'
import { resourceKindOf, resourceKinds } from '#domains/resources/library/view'
import { entryKinds, isEntryKind } from '#domains/resources/library/view-library-page'
import { type LibraryLink, linkTargetPathOf } from '#domains/resources/mentions/view'

function itemTypeLabelOf({ kind, type }: LibraryLink): string | null {
  if (kind === 'page') return isEntryKind(type) ? entryKinds()[type] : null
  return resourceKinds()[resourceKindOf(type)].one
}

export function LibraryLinks({ title, links }: { title: string; links: readonly LibraryLink[] }): ReactNode {
  if (links.length === 0) return null
  return (
    <aside aria-label={title} className="min-w-0">
      <h2 className="eyebrow">{title}</h2>
      <ul className="entry-rows">
        {links.map((link) => (
          <IconListRow
            key={linkTargetPathOf(link)}
            kind={link.kind === 'page' ? 'page' : resourceKindOf(link.type)}
            title={link.title}
            href={linkTargetPathOf(link)}
            facts={[itemTypeLabelOf(link), link.author].filter(Boolean).join(' · ')}
          />
        ))}
      </ul>
    </aside>
  )
}
