import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ShelfItems } from '#domains/resources/library/view-library'
import { LibraryItemList } from './library-item-list.tsx'

type Props = { shelf: ShelfItems; all: { href: string; text: string }; as?: 'h3' | 'h4' }

/** The items of a shelf, and a link to the list with all of them if there are more. */
export function ShelfList({ shelf, all, as = 'h3' }: Props): ReactNode {
  return (
    <>
      <LibraryItemList items={shelf.items} as={as} />
      {shelf.hasMore ? (
        <p className="library-shelf-all">
          <TextLink href={all.href}>{all.text}</TextLink>
        </p>
      ) : null}
    </>
  )
}
