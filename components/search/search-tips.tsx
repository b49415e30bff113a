import { Fragment, type ReactNode } from 'react'
import { t, tIn } from '#lib/translation/t'

/** What the search field understands, in a fold. */
export function SearchTips(): ReactNode {
  const tips = [
    [tIn('give a subject and a month instead', 'book from last spring'), t('What you remember')],
    [t('“exact words”'), t('This exact phrase')],
    [t('-word'), t('Without this word')],
    [tIn('keep tag:', 'tag:basics'), t('With this tag')],
    [tIn('keep as it is', 'after:2024'), t('2025 or later')],
  ]
  return (
    <details className="fold mt-1 mb-2">
      <summary>{t('Search tips')}</summary>
      <dl className="mb-4 grid grid-cols-[auto_auto] justify-start gap-x-6 gap-y-1.5 ps-4.5 text-fine">
        {tips.map(([example, meaning]) => (
          <Fragment key={example}>
            <dt className="font-semibold">{example}</dt>
            <dd className="text-muted">{meaning}</dd>
          </Fragment>
        ))}
      </dl>
    </details>
  )
}
