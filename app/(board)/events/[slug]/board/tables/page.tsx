import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { CurrentSiteShell } from '#app/_shared/current-site-shell.tsx'
import { missingBoardPage } from '#app/(board)/events/[slug]/board/missing-board.tsx'
import { TableCards } from '#components/board/tables/table-cards.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { readClaim } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { getEvent } from '#domains/events/pages/queries'
import { isPublicEvent } from '#domains/events/rules-status'
import { env } from '#lib/env'
import { currentActor, currentCookies } from '#lib/http/current-request'
import { shareableSiteUrl } from '#lib/http/shareable-url'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import '../../../../../../components/board/tables/table-cards.css'

export const generateMetadata = (): Metadata => ({ title: t('Table cards'), robots: { index: false } })

function whyNoCardsOf({ isDraft, isSplit }: { isDraft: boolean; isSplit: boolean }): string | null {
  if (isDraft) return t('This event is a draft. Guests can’t join until it’s published.')
  return isSplit ? null : t('This board isn’t split into tables. Once a moderator splits it, the cards show up here.')
}

/** The cards to print for a split room. They have the room's link if the viewer may pass it on. */
export default async function TableCardsPage({ params }: PageProps<'/events/[slug]/board/tables'>): Promise<ReactNode> {
  const actor = await currentActor()
  const { slug } = await params
  const event = await getEvent(actor, slug)
  if (event && event.slug !== slug) redirect(paths.tableCards(event.slug))
  const board = event && (await getBoard(await readClaim(await currentCookies(), event.id), event.id))
  if (!event || !board?.ok) return missingBoardPage()

  const { tables, tableNames, joinCode, me, settings } = board.value
  const whyNoCards = whyNoCardsOf({ isDraft: !isPublicEvent(event), isSplit: Boolean(tables) })
  return (
    <CurrentSiteShell>
      <Page>
        <div className="mb-8 print:hidden">
          <PageHeader
            title={t('Table cards')}
            lead={whyNoCards ?? t('Print this page, and put a card on each table.')}
          />
          <ButtonLink href={paths.board(slug)} variant="secondary">
            {t('Open the board')}
          </ButtonLink>
        </div>
        {tables && !whyNoCards ? (
          <TableCards
            eventTitle={event.title}
            names={tables.map((_, at) => tableNames?.[at] ?? '')}
            address={shareableSiteUrl(env()) + (joinCode ? paths.joinBoard(joinCode) : paths.board(slug))}
            code={me?.code}
            needsCode={settings.admission === 'code'}
          />
        ) : null}
      </Page>
    </CurrentSiteShell>
  )
}
