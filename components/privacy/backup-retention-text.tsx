import type { ReactNode } from 'react'
import { keptBackups } from '#domains/privacy/rules-retention'
import { t } from '#lib/translation/t'

export function BackupPrivacyText({ daily, bucketDays }: { daily: boolean; bucketDays: number | null }): ReactNode {
  return (
    <>
      <p>
        {daily
          ? t(
              'We back up the whole database once a day. Each of our servers keeps its newest {keptBackups} daily backups, so with one server they reach back two weeks.',
              { keptBackups },
            )
          : t(
              'This site isn’t making daily backups by itself right now. Any that it made earlier may still exist.',
            )}{' '}
        {t(
          'The site also makes a backup before an upgrade, and when the people who run it ask for one. It keeps the newest {keptBackups} of each kind.',
          { keptBackups },
        )}
      </p>
      <p>
        {t(
          'A backup is deleted when newer ones of its kind replace it, and after a year at the latest, unless it’s the newest one. After you delete your account, your data stays in a backup until then. The people who run this site may keep further copies for longer.',
        )}
      </p>
      {bucketDays ? (
        <p>
          {t(
            'A storage provider holds copies of our backups, and could read them. We delete those after {days} days, except the newest. Copies from before a restore stay until the people who run this site delete them.',
            { days: bucketDays },
          )}
        </p>
      ) : null}
      <p>
        {t(
          'Restoring a backup also brings back accounts that were deleted after it was made, and the subscriptions of people who have unsubscribed since. Whoever restores it has to delete those again.',
        )}
      </p>
    </>
  )
}
