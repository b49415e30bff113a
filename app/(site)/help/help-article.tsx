import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { CollapsedContents } from '#components/resources/table-of-contents.tsx'
import { BackLink } from '#components/ui/back-link.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import type { HelpPage } from '#lib/help/render'
import { siteLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const isEnglishSite = () => siteLanguage().startsWith('en')

/** A tab's title can't be marked as English, so other languages get their word for Help. */
export const helpMetadata = (title: string): Metadata => ({
  title: isEnglishSite() ? title : t('Help'),
  robots: { index: false },
})

export function HelpArticle({ page, isIndex = false }: { page: HelpPage; isIndex?: boolean }): ReactNode {
  const { title, contents, tree } = page

  return (
    <Page width="text">
      <PageHeader
        kicker={isIndex ? null : <BackLink to={[[t('Help'), paths.help()]]} />}
        title={
          isIndex ? (
            t('Help')
          ) : (
            <span id={title.id} lang="en">
              {title.text}
            </span>
          )
        }
        lead={isEnglishSite() ? null : t('Help is only available in English.')}
      />
      {isIndex || contents.length < 2 ? null : (
        <CollapsedContents contents={contents} lang="en" className="help-contents" />
      )}
      <article lang="en">
        <Markdown tree={tree} shift={0} className="prose-help" />
      </article>
    </Page>
  )
}
