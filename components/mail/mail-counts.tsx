import type { ReactNode } from 'react'
import { mailKindLabel } from '#components/organize/mail-kind-labels.ts'
import { Table } from '#components/ui/table.tsx'
import { t } from '#lib/translation/t'

type Count = { kind: string; sent: number; failed: number; dropped: number; waiting: number }

export function MailCountsTable({ counts }: { counts: readonly Count[] }): ReactNode {
  const figure = (key: string, value: number) => (
    <span key={key} className={value === 0 ? 'fact text-muted' : 'fact'}>
      {value}
    </span>
  )
  return (
    <Table
      caption={t('Emails by kind')}
      columns={[
        { label: t('Email') },
        { label: t('Sent'), end: true },
        { label: t('Failed'), end: true },
        { label: t('Outdated'), end: true },
        { label: t('Waiting'), end: true },
      ]}
      rows={counts.map(({ kind, sent, failed, dropped, waiting }) => ({
        key: kind,
        cells: [
          mailKindLabel(kind),
          figure('sent', sent),
          figure('failed', failed),
          figure('dropped', dropped),
          figure('waiting', waiting),
        ],
      }))}
    />
  )
}
