import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { BackupStatus } from '#domains/health/queries'
import { formatTimestamp } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

export function BackupSection({ daily, hasCopyTarget, madeAt, zone }: BackupStatus & { zone: string }): ReactNode {
  return (
    <CollapsibleFields
      title={t('Backups')}
      summary={madeAt ? t('Last one: {date}', { date: formatTimestamp(madeAt, zone, null) }) : t('None yet')}
    >
      {madeAt ? <p>{tRich('Last good backup: {time}', { time: <Timestamp at={madeAt} zone={zone} /> })}</p> : null}
      <p className="text-muted">
        {daily
          ? dailyBackupText(hasCopyTarget)
          : t('The site isn’t making daily backups right now. Ask the person who runs it how your data is backed up.')}
      </p>
      <p className="text-muted">
        {t('There’s no download here, because a backup shows who wrote anonymous topics and who voted for what.')}
      </p>
    </CollapsibleFields>
  )
}

const dailyBackupText = (hasCopyTarget: boolean) =>
  hasCopyTarget
    ? t('The site makes one every day, on its own server. It’s set to copy each one somewhere else.')
    : t('The site makes one every day, on its own server. Ask the person who runs it to keep a copy somewhere else.')
