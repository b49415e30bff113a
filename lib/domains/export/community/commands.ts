import { ReadableStream as NodeStream } from 'node:stream/web'
import { getSite } from '#domains/site/queries'
import { readSite } from '#domains/site/store'
import { isMembersOnly } from '#domains/site/view'
import { defaultSite } from '#domains/site/view-default-site'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { transaction } from '#lib/db/client'
import { isOutage } from '#lib/db/outage'
import { log } from '#lib/log'
import { ok, organizersOnly, type Result, signInFirst } from '#lib/result'
import { slugFrom } from '#lib/text/slugs'
import { t } from '#lib/translation/t'
import { privateFiles } from './private-files.ts'
import { publicFiles } from './public-files.ts'
import { saveFilesToFolder } from './save-to-folder.ts'
import { withDatabaseSnapshot } from './store.ts'
import { streamZip } from './stream-zip.ts'
import { type ExportFile, readmeOf, type SaveFile, websiteFolders } from './view-export-files.ts'
import { markAsMembersOnly } from './view-members-only.ts'

const recordExport = (actor: Actor | null) =>
  transaction((tx) => recordAuditEntry(tx, actor, { act: 'community-exported', subject: 'site' }))

/** The whole community as a ZIP file, for organizers. */
export async function exportAsZip(actor: Actor): Promise<Result<{ name: string; body: ReadableStream }>> {
  if (actor.kind === 'visitor') return signInFirst()
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can export the community.'))
  const community = slugFrom((await getSite()).name, 40) || 'community'
  await recordExport(actor)
  const name = `${community}-${new Date().toISOString().slice(0, 10)}.zip`
  return ok({ name, body: NodeStream.from(streamZip(writeExportFiles)) as ReadableStream })
}

/** Writes the whole community into a new or empty folder, for the command line. Returns the number of files. */
export async function exportToFolder(folder: string, signal?: AbortSignal): Promise<Result<number>> {
  const saved = await saveFilesToFolder(folder, writeExportFiles, signal)
  // Don't fail a finished export if the audit log can't be written. The export may be a rescue from a full disk.
  if (saved.ok)
    await recordExport(null).catch((error: unknown) => {
      if (!isOutage(error)) throw error
      log().warn('the export is missing from the audit log, because the database can’t write')
    })
  return saved
}

/** Passes each file of an export to `save`, all from one database snapshot. The same data gives the same bytes. */
export function writeExportFiles(save: SaveFile): Promise<void> {
  return withDatabaseSnapshot(async (tx) => {
    const site = (await readSite(tx)) ?? defaultSite
    const saveIn = (folder: string, file: ExportFile) =>
      save({ ...(isMembersOnly(site) ? markAsMembersOnly(file) : file), path: `${folder}/${file.path}` })

    await save({ path: 'README.txt', content: readmeOf(site.access) })
    for await (const file of publicFiles(tx, site)) await saveIn(websiteFolders[site.access], file)
    for await (const file of privateFiles(tx)) await saveIn('private', file)
  })
}
