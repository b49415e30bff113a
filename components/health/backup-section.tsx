import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { formatTimestamp } from '#lib/date-format'
import type { BackupStatus } from '#lib/health/queries'
import { t } from '#lib/translation/t'

export function BackupSection({ daily, hasCopyTarget, madeAt, zone }: BackupStatus & { zone: string }): ReactNode {
  return (
    <CollapsibleFields
      title={t('Backups')}
      summary={madeAt ? `Last one: ${formatTimestamp(madeAt, zone, null)}` : t('None yet')}
    >
      {madeAt ? (
        <p>
          Last good backup: <Timestamp at={madeAt} zone={zone} />
        </p>
      ) : null}
      <p className="text-muted">
        {daily
          ? `The site makes one every day, on its own server. ${hasCopyTarget ? 'It’s set to copy each one somewhere else.' : 'Ask the person who runs it to keep a copy somewhere else.'}`
          : t('The site isn’t making daily backups right now. Ask the person who runs it how your data is backed up.')}
      </p>
      <p className="text-muted">
        {t('There’s no download here, because a backup shows who wrote anonymous topics and who voted for what.')}
      </p>
    </CollapsibleFields>
  )
}
