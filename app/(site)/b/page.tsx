import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { FindBoardForm, maxTypedCodeLength } from '#components/board/find-board.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Join a board'), robots: { index: false } })

export default async function FindBoardPage({ searchParams }: PageProps<'/b'>): Promise<ReactNode> {
  const { code } = await searchParams
  const typed = typeof code === 'string' ? code.trim() : ''
  if (typed && typed.length <= maxTypedCodeLength) redirect(paths.joinBoard(typed))

  return (
    <Page width="text">
      <PageHeader title={t('Join a board')} />
      <FindBoardForm typed={typed} />
    </Page>
  )
}
