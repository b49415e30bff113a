import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { type LibraryLink, pathOf } from '#lib/resources/mentions/view'
import { isResourceKind, resourceKinds } from '#lib/resources/view'
import { entryKinds, isEntryKind } from '#lib/resources/view-entry'

function typeName({ kind, type }: LibraryLink): string | null {
  if (kind === 'page') return isEntryKind(type) ? entryKinds[type] : null
  return isResourceKind(type) ? resourceKinds[type].one : null
}

/** A short list of resources and pages beside a text. Nothing if it is empty. */
export function LibraryLinks({ title, links }: { title: string; links: readonly LibraryLink[] }): ReactNode {
  if (links.length === 0) return null
  return (
    <aside aria-label={title} className="min-w-0 border-rim border-t-4 pt-5 lg:self-start">
      <h2 className="mb-4 text-lead">{title}</h2>
      <ul className="grid gap-4 wrap-anywhere">
        {links.map((link) => (
          <li key={pathOf(link)}>
            <p dir="auto">
              <TextLink href={pathOf(link)}>{link.title}</TextLink>
            </p>
            <p className="fact text-muted">{[typeName(link), link.author].filter(Boolean).join(' · ')}</p>
          </li>
        ))}
      </ul>
    </aside>
  )
}
