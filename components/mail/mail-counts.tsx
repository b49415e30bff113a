import type { ReactNode } from 'react'
import { mailKindLabel } from '#components/organize/mail-kind-labels.ts'
import { OnPhone, Table } from '#components/ui/table.tsx'
import { t } from '#lib/translation/t'

type Count = { kind: string; sent: number; failed: number; dropped: number; waiting: number }

export function MailCountsTable({ counts }: { counts: readonly Count[] }): ReactNode {
  const figure = (key: string, value: number, words: string) => (
    <OnPhone key={key} words={value === 0 ? null : words}>
      <span className={value === 0 ? 'fact text-muted' : 'fact'}>{value}</span>
    </OnPhone>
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
          figure('sent', sent, t('{count, plural, one {# sent} other {# sent}}', { count: sent })),
          figure('failed', failed, t('{count, plural, one {# failed} other {# failed}}', { count: failed })),
          figure('dropped', dropped, t('{count, plural, one {# outdated} other {# outdated}}', { count: dropped })),
          figure('waiting', waiting, t('{count, plural, one {# waiting} other {# waiting}}', { count: waiting })),
        ],
      }))}
    />
  )
}
