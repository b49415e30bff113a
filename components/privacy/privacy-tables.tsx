import type { ReactNode } from 'react'
import { Table } from '#components/ui/table.tsx'
import { formatRetention, type RetentionRule } from '#domains/privacy/rules-retention'
import type { KnownCookie } from '#domains/privacy/view'
import { t } from '#lib/translation/t'

/** The table of data that is deleted automatically, and when. The cleanup job uses the same retention rules. */
export function RetentionTable({ kept }: { kept: readonly RetentionRule[] }): ReactNode {
  return (
    <Table
      caption={t('What we delete automatically, and when')}
      columns={[{ label: t('What') }, { label: t('How long') }, { label: t('Why') }]}
      rows={kept.map(({ what, why, seconds }) => ({
        key: what(),
        cells: [
          <span key="what">{what()}</span>,
          <strong key="long" className="font-semibold sm:whitespace-nowrap">
            {formatRetention(seconds)}
          </strong>,
          <span key="why" className="text-muted">
            {why()}
          </span>,
        ],
      }))}
    />
  )
}

export function CookieTable({ cookies }: { cookies: readonly KnownCookie[] }): ReactNode {
  return (
    <Table
      caption={t('Our cookies')}
      columns={[{ label: t('Name ends with') }, { label: t('What it’s for') }, { label: t('Lasts') }]}
      rows={cookies.map(({ name, purpose, lasts }) => ({
        key: name,
        cells: [
          <code key="name" className="fact">
            {name}
          </code>,
          <span key="purpose">{purpose}</span>,
          <span key="lasts" className="sm:whitespace-nowrap">
            {lasts}
          </span>,
        ],
      }))}
    />
  )
}
