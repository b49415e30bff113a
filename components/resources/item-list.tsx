import type { ReactNode } from 'react'
import { TagLinks } from '#components/resources/tag-links.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { formatMonth } from '#lib/date-format'
import { minutesToRead } from '#lib/resources/view-entry'
import { itemKindName, itemPath, type LibraryItem } from '#lib/resources/view-library'

/** Resources and pages. A title leads to the item's page here, and the name of its site leads straight there. */
export function ItemList({ items }: { items: readonly LibraryItem[] }): ReactNode {
  return (
    <ul className="grid gap-x-12 border-line border-t md:grid-cols-2">
      {items.map((item) => (
        <li key={item.id} className="grid min-w-0 content-start gap-1 border-line border-b py-4">
          <h3 dir="auto" className="text-body leading-snug wrap-anywhere">
            <TextLink href={itemPath(item)}>{item.title}</TextLink> {item.page?.draft ? <Badge>Draft</Badge> : null}
          </h3>
          <p className="fact text-muted wrap-anywhere">
            {factsOf(item)}
            {item.url ? (
              <>
                {' · '}
                <a href={item.url} rel="noopener">
                  {URL.parse(item.url)?.hostname.replace(/^www\./, '')}
                </a>
              </>
            ) : null}
          </p>
          {item.line ? (
            <p dir="auto" className="max-w-[60ch] text-muted wrap-anywhere">
              {item.line}
            </p>
          ) : null}
          {item.lastMentionDay ? <p className="text-fine">{mentioned(item, item.lastMentionDay)}</p> : null}
          <TagLinks tags={item.tags} className="mt-1" />
        </li>
      ))}
    </ul>
  )
}

function factsOf(item: LibraryItem): string {
  const length = item.page && `${minutesToRead(item.page.words)} min`
  return [itemKindName(item), item.author, item.year, length].filter(Boolean).join(' · ')
}

function mentioned({ mentionCount }: LibraryItem, day: string): string {
  const month = formatMonth(new Date(day), 'UTC')
  const often = mentionCount === 2 ? 'twice' : `${mentionCount} times`
  return mentionCount === 1 ? `Mentioned in ${month}` : `Mentioned ${often}, last in ${month}`
}
