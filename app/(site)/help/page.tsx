import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { ListTitle, Page } from '#components/layout/page.tsx'
import { getHelpCatalog } from '#lib/help/catalog'
import { maxQueryLength } from '#lib/text/text-length'
import { t } from '#lib/translation/t'
import { EnglishOnlyNote, helpMetadata } from './help-article.tsx'
import { HelpOverview } from './help-overview.tsx'
import { HelpResults, HelpSearchField } from './help-search.tsx'

export const generateMetadata = (): Metadata => helpMetadata(t('Help'))

export default async function HelpIndexPage({ searchParams }: PageProps<'/help'>): Promise<ReactNode> {
  const typed = ([(await searchParams).q].flat()[0] ?? '').trim().slice(0, maxQueryLength)
  const catalog = await getHelpCatalog()

  return (
    <Page tight>
      <header className="mb-6 flex flex-wrap items-center justify-between gap-3 sm:mb-8">
        <ListTitle>{t('Help')}</ListTitle>
        <HelpSearchField typed={typed} />
        <EnglishOnlyNote />
      </header>
      {typed ? <HelpResults results={catalog.search.find(typed)} /> : <HelpOverview catalog={catalog} />}
    </Page>
  )
}
