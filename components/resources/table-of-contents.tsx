import type { ReactNode } from 'react'
import type { TableOfContentsItems } from '#domains/resources/library/view-library-page'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

type ListProps = { contents: TableOfContentsItems; lang?: string }

/** The table of contents: beside the text on wide screens, otherwise collapsed above it. Works without JavaScript. */
export function EntryTableOfContents(list: ListProps): ReactNode {
  if (list.contents.length < 2) return null
  return (
    <>
      <details className="fold entry-contents-fold">
        <summary>{t('Contents')}</summary>
        <nav aria-label={t('Contents, collapsed')}>
          <ContentsList {...list} />
        </nav>
      </details>
      <nav aria-label={t('Contents')} className="entry-contents">
        <p className="eyebrow mb-3">{t('Contents')}</p>
        <ContentsList {...list} />
      </nav>
    </>
  )
}

function ContentsList({ contents, lang }: ListProps): ReactNode {
  return (
    <ol lang={lang}>
      {contents.map(({ id, text, parts }) => (
        <li key={id}>
          <a dir={directionOf(text)} className="title-link" href={`#${id}`}>
            {text}
          </a>
          {parts.length > 0 ? (
            <ol>
              {parts.map((part) => (
                <li key={part.id}>
                  <a dir={directionOf(part.text)} className="title-link" href={`#${part.id}`}>
                    {part.text}
                  </a>
                </li>
              ))}
            </ol>
          ) : null}
        </li>
      ))}
    </ol>
  )
}
