import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { FindBoardForm } from '#components/board/find-board.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { getSlugByJoinCode } from '#domains/board/queries'
import { currentActor } from '#lib/http/current-request'
import { withCurrentQueryString } from '#lib/http/keep-query-string'
import { setResponseStatus } from '#lib/http/request-context'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Join a board'), robots: { index: false } })

/** Redirects from a board's join code to the board. For an unknown code, shows the form to enter it again. */
export default async function JoinByCodePage({ params, searchParams }: PageProps<'/b/[code]'>): Promise<ReactNode> {
  const { code } = await params
  const slug = await getSlugByJoinCode(await currentActor(), code)
  if (slug) redirect(withCurrentQueryString(paths.board(slug), { table: (await searchParams).table }))
  setResponseStatus(404)
  return (
    <Page width="text">
      <PageHeader title={t('Join a board')} />
      <FindBoardForm wrong />
    </Page>
  )
}
