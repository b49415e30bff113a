import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { Page } from '#components/layout/page.tsx'
import { EntryTableOfContents } from '#components/resources/table-of-contents.tsx'
import { BackLink } from '#components/ui/back-link.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import type { HelpPage } from '#lib/help/render'
import { siteLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { HelpSearchField } from './help-search.tsx'

const isEnglishSite = () => siteLanguage().startsWith('en')

/** A tab's title can't be marked as English, so other languages get their word for Help. */
export const helpMetadata = (title: string): Metadata => ({
  title: isEnglishSite() ? title : t('Help'),
  robots: { index: false },
})

export function EnglishOnlyNote(): ReactNode {
  return isEnglishSite() ? null : <p className="w-full text-muted">{t('Help is only available in English.')}</p>
}

export function HelpArticle({ page: { title, contents, tree } }: { page: HelpPage }): ReactNode {
  return (
    <Page tight>
      <header className="mb-4 flex flex-wrap items-center justify-between gap-3 sm:mb-8">
        <div className="min-w-0 py-1.5">
          <p className="text-muted">
            <BackLink to={[[t('Help'), paths.help()]]} />
          </p>
          <h1 id={title.id} lang="en" className="heading-tight mt-2 scroll-mt-60 text-display wrap-anywhere">
            {title.text}
          </h1>
        </div>
        <HelpSearchField />
        <EnglishOnlyNote />
      </header>
      <div className="entry-columns help-columns">
        <EntryTableOfContents contents={contents} lang="en" />
        <article lang="en" className="min-w-0">
          <Markdown tree={tree} shift={0} className="prose-help" />
        </article>
      </div>
    </Page>
  )
}
