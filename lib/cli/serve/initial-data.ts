import { backupFolder } from '#lib/cli/command/data-folder'
import { formatCount, printStep } from '#lib/cli/command/steps'
import { setBackupSaver } from '#lib/db/backup/process-backup-saver'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import type { Env } from '#lib/env'

/**
 * Prepares the data at startup. Creates the first organizer, if one is configured, and stores each event's calendar
 * UID, which must survive a change of the site's URL. Corrects events that were stored with older zone rules, and
 * texts with secret links.
 * In local mode, also loads the sample community into an empty database, and adds a next event if none is planned.
 */
export async function ensureInitialData(env: Env): Promise<void> {
  // Lets “Start your own community” make a backup before it replaces the sample.
  const folder = backupFolder(env.mode)
  setBackupSaver({ folder, save: (before) => saveBackup(folder, env.directUrl, before) })
  if (env.mode === 'local') {
    // These imports are dynamic, because on a fresh clone the Prisma client does not exist when this file is loaded.
    const { scheduleUpcomingSampleEvents } = await import('#domains/sample/schedule-upcoming-events')
    const { hasNoCommunity } = await import('#domains/sample/queries')
    if (await hasNoCommunity()) {
      // Loaded lazily, because it imports all languages of the code highlighter.
      const { seedSample } = await import('#domains/sample/seed')
      await seedSample()
      printStep('loaded the sample community')
    }
    await scheduleUpcomingSampleEvents()
  } else {
    const { leaveLocalMode } = await import('#domains/sample/leave-local-mode')
    const count = await leaveLocalMode()
    if (count > 0) printStep(`emptied the local mailbox: ${formatCount(count, 'email')} never reached anyone`)
  }
  const { storeAllEventUids } = await import('#domains/events/calendar/calendar-uids')
  await storeAllEventUids()
  const { correctEventTimes } = await import('#domains/events/changes/commands-correct-times')
  await correctEventTimes()
  const { mendAllSecretLinks } = await import('#domains/notes/mend-secret-links')
  await mendAllSecretLinks()
  if (env.organizerEmail) {
    const { ensureFirstOrganizer } = await import('#domains/people/manage/commands-make-organizer')
    await ensureFirstOrganizer(env.organizerEmail)
  }
}
