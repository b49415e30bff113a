import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { notFoundPage } from '#app/guard'
import { getHelpPage } from '#lib/help/pages'
import { t } from '#lib/translation/t'
import { HelpArticle, helpMetadata } from './help-article.tsx'

export const generateMetadata = (): Metadata => helpMetadata(t('Help'))

export default function HelpIndexPage(): ReactNode {
  const page = getHelpPage('README')

  return page ? <HelpArticle page={page} isIndex /> : notFoundPage()
}
