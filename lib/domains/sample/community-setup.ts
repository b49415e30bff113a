import {
  createSession,
  lockFirstOrganizerCreation,
  lockOrCreatePersonByEmail,
  markSignedIn,
  reinstateOrganizer,
  savePersonNameAndTimeZone,
} from '#domains/people/person/store'
import type { Bytes } from '#domains/site/pictures/queries'
import { convertLogo } from '#domains/site/queries-logo'
import { customAccentOf } from '#domains/site/rules-accent-color'
import { readSite, saveAccessSettings, saveLogo } from '#domains/site/store'
import { switchDefaultTexts } from '#domains/site/switch-default-texts'
import { defaultSite } from '#domains/site/view-default-site'
import { type Actor, isOrganizer, type Member } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { waitForAllServers } from '#lib/auth/site-access'
import { processBackupSaver } from '#lib/db/backup/process-backup-saver'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { loadSiteLanguage } from '#lib/db/site-language'
import { env } from '#lib/env'
import { defaultLanguage, type Language, languages } from '#lib/language'
import { log } from '#lib/log'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { createEmptySite } from './empty-site.ts'
import type { NewCommunity } from './schema.ts'
import { seedLibrary } from './seed-library.ts'

/** The data for the form that sets up a new community. */
export type Welcome = {
  /** The signed-in organizer; null if the form must ask for the organizer’s address. */
  organizer: Member | null
  /** The folder for a backup of the sample community; null if there is no sample to replace. */
  backupFolder: string | null
  /** The community's name, if `npm run seed` has set one; otherwise empty. */
  name: string
}

/**
 * Reads the data for the setup form, or refuses if the site is already set up or the actor may not set it up. `local`
 * is true in local mode on the site’s own machine, where anyone can sign in as the organizer.
 */
export async function getSetupFormData(actor: Actor, local: boolean, tx: Tx = db()): Promise<Result<Welcome>> {
  const { stage = 'empty', name = '' } = (await readSite(tx)) ?? {}
  if (stage === 'sample' && local) return ok({ organizer: null, backupFolder: processBackupSaver().folder, name: '' })
  if (stage === 'sample' && env().mode === 'production')
    return isOrganizer(actor)
      ? ok({ organizer: actor, backupFolder: processBackupSaver().folder, name: '' })
      : organizersOnly(t('Only organizers can replace the sample.'))
  if (stage !== 'empty')
    return fail(
      'conflict',
      'already-started',
      t('This community is already set up. You can change it in Site settings.'),
    )
  const organizer = isOrganizer(actor) ? actor : null
  return organizer || local
    ? ok({ organizer, backupFolder: null, name: name === defaultSite.name ? '' : name })
    : organizersOnly(t('Only organizers can set up this site.'))
}

/** Switches the language of a site that isn't set up yet, so that the setup form and its errors are in that language. */
export async function chooseSetupLanguage(actor: Actor, language: Language, local: boolean): Promise<Result<null>> {
  const chosen = await transaction(async (tx) => {
    await lockFirstOrganizerCreation(tx)
    const welcome = await getSetupFormData(actor, local, tx)
    if (!welcome.ok) return welcome
    await createEmptySite(tx, defaultSite.name)
    await switchDefaultTexts(tx, language)
    await tx.site.updateMany({
      data: { language, hourCycle: languages[language].hourCycle, revision: { increment: 1 } },
    })
    return ok(null)
  })
  await loadSiteLanguage()
  return chosen
}

/**
 * Sets up a community in one transaction, on an empty site or in place of the sample, which is backed up first. Returns
 * a session id if the organizer is new. `logo` is the uploaded file, which may be empty.
 */
export async function setUpCommunity(
  actor: Actor,
  input: NewCommunity & { logo: Bytes },
  { local, userAgent }: { local: boolean; userAgent: string },
): Promise<Result<{ sessionId: string | null }>> {
  const welcome = await getSetupFormData(actor, local)
  if (!welcome.ok) return welcome
  const { organizer, backupFolder } = welcome.value
  const { name, ownName, timeZone, tagline, language = defaultLanguage } = input
  const email = organizer?.email ?? input.email
  if (!email)
    return fail('invalid', 'invalid', t('Check the marked field.'), {
      fields: { email: [t('Enter your email address.')] },
    })
  const logo = input.logo.length > 0 ? await convertLogo(input.logo) : ok(null)
  if (!logo.ok) return logo
  const backup = backupFolder ? await backUpSample() : ok(null)
  if (!backup.ok) return backup

  const work = async (tx: Tx): Promise<Result<{ sessionId: string | null }>> => {
    await lockFirstOrganizerCreation(tx)
    const still = await getSetupFormData(actor, local, tx)
    if (!still.ok) return still
    // The new site's `logoVersion` and `revision` must exceed the sample's, so read those before deleting it. Otherwise
    // browsers could show the sample's cached logo, and a form opened earlier could overwrite the new settings.
    const { logoVersion = 0, revision = 0 } = (await tx.site.findFirst()) ?? {}
    const sessions = organizer && backupFolder ? await tx.session.findMany({ where: { personId: organizer.id } }) : []
    if (backupFolder) await deleteAllSiteData(tx)

    const { id } = (await lockOrCreatePersonByEmail(tx, email, ownName)).person
    await reinstateOrganizer(tx, id)
    // The organizer stays signed in, although their account was deleted with the sample.
    await tx.session.createMany({ data: sessions.map((session) => ({ ...session, personId: id })) })
    await savePersonNameAndTimeZone(tx, id, { name: ownName, timeZone })
    await markSignedIn(tx, id)

    const now = await readDatabaseTime(tx)
    await createEmptySite(tx, name)
    await switchDefaultTexts(tx, language)
    await tx.site.updateMany({
      data: {
        name,
        timeZone,
        ...(tagline && { tagline }),
        language,
        hourCycle: languages[language].hourCycle,
        notesHidden: true,
        accent: customAccentOf(input.accent),
        hosts: ownName,
        ...(input.isContact && { contactEmail: email }),
        stage: 'starting',
        logoVersion,
        revision: revision + 1,
        updatedAt: now,
      },
    })
    await saveAccessSettings(tx, input)
    if (logo.value) await saveLogo(tx, { bytes: logo.value, type: 'image/webp' }, now)
    if (backupFolder && input.keepsLibrary) await seedLibrary(tx)
    await recordAuditEntry(tx, { kind: 'member', id }, { act: 'settings-saved', subject: 'site' })
    return ok({ sessionId: organizer ? null : await createSession(tx, id, userAgent, now) })
  }
  // The timeout is long because adding the library can take many seconds on a busy machine.
  const started = await transaction(work, db(), { timeout: 120_000 })
  await loadSiteLanguage()
  if (started.ok && input.access === 'members') await waitForAllServers()

  return started
}

async function backUpSample(): Promise<Result<null>> {
  try {
    await processBackupSaver().save('own-community')
    return ok(null)
  } catch (error) {
    log().warn({ err: error }, 'could not back up the sample')
    return fail(
      'conflict',
      'no-backup',
      `${t('We couldn’t make the backup, so the sample is still here.')} ${(error as Error).message}`,
    )
  }
}

async function deleteAllSiteData(tx: Tx): Promise<void> {
  // Without the time of the last backup, the health check would warn until the next one is made. The installation's id
  // is part of the names of cookies.
  const tables = Object.values(Prisma.ModelName)
    .filter((name) => name !== 'BackupState' && name !== 'Installation')
    .map((name) => Prisma.raw(`"${name}"`))
  await tx.$executeRaw`TRUNCATE ${Prisma.join(tables)}`
  await tx.backupState.updateMany({ data: { dueAt: await readDatabaseTime(tx) } })
  await tx.$executeRaw`SELECT graphile_worker.complete_jobs(ARRAY(SELECT id FROM graphile_worker.jobs))`
}
