import type { ReactNode } from 'react'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { AuditRow, AuditSubject } from '#domains/site/schema-audit'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import { auditActionLabel, auditActorLabel } from './audit-labels.ts'
import { mailKindLabel } from './mail-kind-labels.ts'
import { Timestamp } from './timestamp.tsx'

type Props = { rows: readonly AuditRow[]; of: AuditSubject | null; zone: string; caption: string }

/** The audit log, newest first. `of` is the kind of subject that the rows are filtered by, or null for all. */
export function AuditTable({ rows, of, zone, caption }: Props): ReactNode {
  return (
    <Table
      caption={caption}
      showCaption
      empty={
        <p className="text-muted">
          {of ? t('No entries like this in the past year.') : t('No entries in the past year.')}
        </p>
      }
      columns={[
        { label: t('When') },
        { label: t('Who'), className: 'md:min-w-32' },
        { label: tIn('audit log', 'Action') },
        { label: tIn('audit log', 'Subject') },
      ]}
      rows={rows.map((row) => ({
        key: row.id,
        cells: [
          <Timestamp key="when" at={row.at} zone={zone} />,
          <bdi key="who" className="font-semibold wrap-anywhere">
            {auditActorLabel(row)}
          </bdi>,
          <span key="what" className="wrap-anywhere">
            {auditActionLabel(row)}
          </span>,
          <AuditSubjectCell key="to" row={row} zone={zone} />,
        ],
      }))}
    />
  )
}

function AuditSubjectCell({
  row: { act, subject, subjectId, title, detail },
  zone,
}: {
  row: AuditRow
  zone: string
}): ReactNode {
  if (act === 'backup-restored') return <Timestamp at={new Date(String(detail.madeAt))} zone={zone} />

  const known = title === null ? null : <bdi className="wrap-anywhere">{title || t('No name yet')}</bdi>
  if (subject === 'report') return <TextLink href={paths.organizeReports()}>{tIn('audit log', 'a report')}</TextLink>
  if (subject === 'offer' && subjectId)
    return <TextLink href={paths.organizeOffer(subjectId)}>{tIn('audit log', 'an offer')}</TextLink>
  if (subject === 'site') return <span className="text-muted">{tIn('audit log', 'the site')}</span>
  if (subject === 'mail' && subjectId)
    return <TextLink href={paths.organizeMailStatus(subjectId)}>{mailKindLabel(String(detail.kind))}</TextLink>
  if (subject === 'person' && known && subjectId)
    return <TextLink href={paths.organizePerson(subjectId)}>{known}</TextLink>
  if (subject === 'person') return known ?? <span className="text-muted">{t('A deleted account')}</span>
  if (known === null || subjectId === null) return <span className="text-muted">{t('Deleted')}</span>
  if (subject === 'series') return <TextLink href={paths.organizeSeries(subjectId)}>{known}</TextLink>
  const href = subject === 'notes' ? paths.organizeNotes(subjectId) : paths.organizeEvent(subjectId)
  return <TextLink href={href}>{known}</TextLink>
}
