import type { ReactNode } from 'react'
import { SearchPill } from '#components/search/search-pill.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { HelpResult } from '#lib/help/search'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export function HelpSearchField({ typed = '' }: { typed?: string }): ReactNode {
  const label = t('Search Help')

  return (
    <SearchPill
      key={typed}
      action={paths.help()}
      scope="help"
      className="w-full sm:w-80"
      label={label}
      placeholder={label}
      typed={typed}
    />
  )
}

export function HelpResults({ results }: { results: readonly HelpResult[] }): ReactNode {
  return (
    <div className="grid max-w-[44rem] justify-items-start gap-6">
      {results.length === 0 ? (
        <p className="text-muted">{t('Nothing found. Try fewer words, or different ones.')}</p>
      ) : (
        <ol aria-label={t('Results')} className="w-full divide-y divide-line border-line border-y">
          {results.map((result) => (
            <Result key={result.href} {...result} />
          ))}
        </ol>
      )}
      <ButtonLink href={paths.help()} variant="secondary" size="small">
        {t('All tasks and pages')}
      </ButtonLink>
    </div>
  )
}

function Result({ href, heading, pageTitle, excerpt }: HelpResult): ReactNode {
  return (
    <li lang="en" className="py-3 wrap-anywhere">
      <TextLink href={href} className="block py-0.5 font-semibold">
        {heading}
      </TextLink>
      {heading === pageTitle ? null : <p className="fact text-muted">{pageTitle}</p>}
      <p className="mt-1 text-fine">{excerpt}</p>
    </li>
  )
}
