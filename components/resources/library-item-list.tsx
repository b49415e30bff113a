import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { itemKindName, itemPath, type LibraryItem } from '#domains/resources/library/view-library'
import { minutesToRead } from '#domains/resources/library/view-library-page'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

export const displayHostOf = (url: string): string | undefined => URL.parse(url)?.hostname.replace(/^www\./, '')

type Props = { items: readonly LibraryItem[]; as?: 'h3' | 'h4' }

export function LibraryItemList({ items, as: Title = 'h3' }: Props): ReactNode {
  return (
    <ul className="library-rows">
      {items.map((item) => (
        <li key={item.id}>
          <div className="library-row-head">
            <Title>
              <TextLink href={itemPath(item)} className="title-link">
                <bdi dir={directionOf(item.title)}>{item.title}</bdi>
              </TextLink>
            </Title>
            <p className="fact">
              {itemFactsOf(item)} {item.page?.draft ? <Badge>{t('Draft')}</Badge> : null}
            </p>
          </div>
          {item.line ? (
            <p dir={directionOf(item.line)} className="w-fit">
              {item.line}
            </p>
          ) : null}
        </li>
      ))}
    </ul>
  )
}

/** An item's type, and its author or else its website. A page of our own also says how long it is. */
export function itemFactsOf(item: LibraryItem): string {
  // Unicode isolates keep a right-to-left name from reordering the text around it.
  const author = item.author && `\u2068${item.author}\u2069`
  const host = item.url && displayHostOf(item.url)
  const length = item.page && t('{minutes} min', { minutes: minutesToRead(item.page.words) })
  return [itemKindName(item), author || host, length].filter(Boolean).join(' · ')
}
