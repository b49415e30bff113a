import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { itemPath, type LibraryItem, type LibraryTag, type TypeShelf } from '#domains/resources/library/view-library'
import { linkTargetPathOf, type TopicWithItems } from '#domains/resources/mentions/view'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { formatNumber } from '#lib/text/wording'
import { formatMonth } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { allOfKindText } from './all-of-kind-text.ts'
import { itemFactsOf, LibraryItemList } from './library-item-list.tsx'
import { ShelfList } from './shelf-list.tsx'

export function StartHere({ items }: { items: readonly LibraryItem[] }): ReactNode {
  if (items.length === 0) return null
  return (
    <section aria-labelledby="start-here" className="library-start">
      <h2 id="start-here">{t('Start here')}</h2>
      <ul>
        {items.map((item) => (
          <li key={item.id}>
            <TextLink href={itemPath(item)}>
              <h3 dir={directionOf(item.title)} className="line-clamp-3">
                {item.title}
              </h3>
              <p className="fact">{itemFactsOf(item)}</p>
              {item.line ? (
                <p dir={directionOf(item.line)} className="line-clamp-4">
                  {item.line}
                </p>
              ) : null}
            </TextLink>
          </li>
        ))}
      </ul>
    </section>
  )
}

type TopicsProps = { topics: readonly TopicWithItems[]; more: readonly LibraryItem[] }

/** Entries under the topic in which they last came up, and then `more`, which have no topic. */
export function TopicsWithItems({ topics, more }: TopicsProps): ReactNode {
  return (
    <>
      {topics.map(({ items, title, day, ...place }) => {
        const href = linkTargetPathOf({ kind: 'topic', ...place })
        return (
          <div key={href} className="library-topic">
            <div className="library-topic-name">
              <h3>
                <TextLink href={href}>
                  <bdi dir={directionOf(title)}>{title}</bdi>
                </TextLink>
              </h3>
              <time dateTime={day}>{formatMonth(new Date(day), 'UTC')}</time>
            </div>
            <LibraryItemList items={items} as="h4" />
          </div>
        )
      })}
      {more.length > 0 ? (
        <div className="library-topic">
          <div className="library-topic-name library-topic-none">
            <h3>{t('Also in the library')}</h3>
          </div>
          <LibraryItemList items={more} as="h4" />
        </div>
      ) : null}
    </>
  )
}

export function TypeShelves({ shelves }: { shelves: readonly TypeShelf[] }): ReactNode {
  return (
    <div className="library-shelves">
      {shelves.map(({ title, kind, count, ...shelf }) => (
        <section key={kind}>
          <h3>{title}</h3>
          <ShelfList shelf={shelf} all={{ href: paths.resources(kind), text: allOfKindText[kind](count) }} as="h4" />
        </section>
      ))}
    </div>
  )
}

/** Links to the pages of tags: a column on wide screens, and one row on others. */
export function LibraryTags({ tags, hasCurve }: { tags: readonly LibraryTag[]; hasCurve: boolean }): ReactNode {
  // One tag gives readers nothing to choose from.
  if (tags.length < 2) return null

  return (
    <nav aria-labelledby="library-tags" className="library-tags">
      <h2 id="library-tags">{t('Tags')}</h2>
      <ul>
        {tags.map(({ key, name, uses }) => (
          <li key={key}>
            <TextLink href={paths.tag(name)}>
              <bdi>{name}</bdi> <span className="fact">{formatNumber(uses)}</span>
            </TextLink>
          </li>
        ))}
        <li>
          <TextLink href={paths.tags()} className="library-all-tags">
            {hasCurve ? t('All tags, and the adoption curve') : t('All tags')}
          </TextLink>
        </li>
      </ul>
    </nav>
  )
}
