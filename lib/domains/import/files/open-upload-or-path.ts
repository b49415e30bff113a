import { open, readdir, readFile, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { Source } from '#domains/import/planned-item-types'
import { maxBytes, tooManyBytes } from '#domains/import/view'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { FileListing } from './collect-file-list.ts'
import { catchUnreadableError, UnreadableError } from './unreadable-file-errors.ts'
import { openZip } from './zip.ts'

const isArchive = (name: string, start: Buffer) =>
  !/\.xlsx$/i.test(name) && /^504b0(?:304|506)/.test(start.toString('hex', 0, 4))

function openSingleFile(path: string, size: number, read: () => Promise<Buffer>): Result<Source> {
  if (size > maxBytes) return fail('too-large', 'list-too-large', tooManyBytes())
  return ok({ name: null, files: [{ path, size, read }], vaults: [], problems: [] })
}

/** Opens an uploaded file or archive. Pasted text has an empty name. */
export function openUpload(name: string, bytes: Buffer): Promise<Result<Source>> {
  return catchUnreadableError(async () => {
    const archive = isArchive(name, bytes) && (await openZip(name, bytes))
    return archive ? ok(archive) : openSingleFile(name, bytes.length, async () => bytes)
  })
}

/** Opens a file, folder or archive on this machine for importing. */
export function openPath(path: string): Promise<Result<Source>> {
  const name = basename(path)
  return catchUnreadableError(async () => {
    const stats = await stat(path).catch(throwUnreadable(path))
    if (stats.isDirectory()) {
      const listing = new FileListing(name)
      await listFolder(path, '', listing)
      return ok(listing.source(false))
    }
    const archive = stats.isFile() && isArchive(name, await readFirstBytes(path)) && (await openZip(name, path))
    if (archive) return ok(archive)
    // Cache the bytes, since a pipe can be read only once.
    let bytes: Promise<Buffer> | undefined
    return openSingleFile(name, stats.size, () => (bytes ??= readFile(path).catch(throwUnreadable(name))))
  })
}

const throwUnreadable = (file: string) => (error: NodeJS.ErrnoException) => {
  if (error.code === 'ENOENT') throw new UnreadableError(file, t('There is no file or folder by this name.'))
  throw new UnreadableError(file, t('We can’t open this ({code}).', { code: error.code ?? '' }))
}

async function readFirstBytes(path: string): Promise<Buffer> {
  const file = await open(path).catch(throwUnreadable(path))
  return (await file.read(Buffer.alloc(4)).finally(() => file.close())).buffer
}

async function listFolder(root: string, folder: string, listing: FileListing): Promise<void> {
  const entries = await readdir(join(root, folder), { withFileTypes: true }).catch(throwUnreadable(folder || root))
  for (const entry of entries) {
    const path = folder + entry.name
    const full = join(root, path)
    if (!listing.shouldImport(path)) continue
    if (entry.isSymbolicLink()) listing.skipSymlink(path)
    else if (entry.isDirectory()) await listFolder(root, `${path}/`, listing)
    else if (entry.isFile()) {
      const { size } = await stat(full).catch(throwUnreadable(path))
      listing.add({ path, size, read: () => readFile(full).catch(throwUnreadable(path)) })
    }
  }
}
