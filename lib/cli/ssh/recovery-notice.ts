import { formatCount, formatTime } from '#lib/cli/command/steps'
import type { Settings } from '#lib/cli/setup/questions'
import { isNamedForSecret } from '#lib/db/backup/bucket-folders'
import { isCopyCommand } from '#lib/env'
import { dayMs, hourMs, minuteMs } from '#lib/time/lengths'
import { siteVariableNames } from '../bootstrap/settings.mjs'
import type { Recovery } from './recovery.ts'
import { savedBackupFile, setAsideBackupFile } from './saved-site.ts'

const aboutOldServer = `If the old server still exists, stop here, or both will send emails. Run there:
      sudo systemctl disable --now quorum
      sudo quorum backup /tmp/move && sudo chown -R $USER /tmp/move
    Copy that backup to this computer, and pass it with --backup FILE.`

const lostWithSecret =
  'Links in sent emails will stop working, and so will personal calendars and the signatures of webhooks'

const aboutOtherSecret = `Warning: that site had another NEXTAUTH_SECRET. ${lostWithSecret}, unless you correct it.`

/** What someone must know before a site comes back. */
export function describeRecovery({ settings, backup, passesOverNewer }: Recovery, domain: string): string {
  const { NEXTAUTH_SECRET: secret } = settings
  const points = [
    settings.DATABASE_URL && 'If the database in DATABASE_URL has data, that stays, and no backup is restored.',
    backup &&
      `The backup is ${describeAge(backup.madeAt)} old, of ${formatTime(backup.madeAt)}:\n    ${backup.copy ? `${backup.copy.path}, in the bucket` : backup.file}`,
    backup &&
      'Later changes are lost. People who were erased since then return, and so do ended subscriptions and revoked tokens.',
    passesOverNewer &&
      `This computer has a newer backup. It will be kept as ${setAsideBackupFile}.\n    To take it instead: --backup ${savedBackupFile}`,
    secret && backup?.copy && !isNamedForSecret(backup.copy.folder, secret) && aboutOtherSecret,
    aboutOldServer,
    ...describeSettings(settings),
  ]

  return [`\nThis brings ${domain || 'your site'} back on an empty server.`, ...points.filter(Boolean)].join('\n  - ')
}

/** Names what the old server's settings could run on the new one. */
function describeSettings(settings: Settings): string[] {
  const { BACKUP_COPY: copy, NEXTAUTH_SECRET: secret } = settings
  const others = Object.keys(settings).filter((name) => !siteVariableNames.includes(name) && !name.startsWith('SETUP_'))
  const points: string[] = []

  if (!secret) points.push(`${lostWithSecret}, unless you pass the old settings with --env-file=FILE.`)
  if (copy) {
    const use = isCopyCommand(copy)
      ? 'runs this command, so install and set up its programs'
      : 'names this folder, so mount its disk'
    // As JSON, no part of it can hide behind a control character.
    points.push(`BACKUP_COPY ${use} again: ${JSON.stringify(copy)}`)
  }
  if (others.length > 0)
    points.push(`These variables in the settings aren’t Quorum’s, and come along too: ${others.join(', ')}`)

  return points
}

function describeAge(time: Date): string {
  const age = Math.max(minuteMs, Date.now() - +time)
  if (age >= 2 * dayMs) return formatCount(Math.floor(age / dayMs), 'day')

  return age >= hourMs
    ? formatCount(Math.floor(age / hourMs), 'hour')
    : formatCount(Math.floor(age / minuteMs), 'minute')
}
