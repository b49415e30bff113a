import { isUtf8 } from 'node:buffer'
import { buffer } from 'node:stream/consumers'
import { crc32 } from 'node:zlib'
import yauzl, { type Entry, type ZipFile } from 'yauzl'
import type { Source } from '#lib/import/planned-item-types'
import { limits } from '#lib/import/view'
import { FileListing } from './collect-file-list.ts'
import { UnreadableError } from './unreadable-file-errors.ts'

const damaged = 'This archive is damaged. Make it again, or download it again.'
const [fileType, symbolicLink] = [0o170000, 0o120000]

/**
 * Lists a ZIP archive; null for an Office file, which is also a ZIP. Nothing is written to disk, and a file is unpacked
 * only when it is read, up to its declared size.
 * @param archive - its bytes, or its path
 */
export async function openZip(name: string, archive: Buffer | string): Promise<Source | null> {
  const options = { autoClose: false, decodeStrings: false }
  const listing = new FileListing(name)
  try {
    const zip = await (typeof archive === 'string'
      ? yauzl.openPromise(archive, options)
      : yauzl.fromBufferPromise(archive, options))
    // Allow more ZIP entries than the file limit, since macOS adds a hidden metadata entry for each file.
    if (zip.entryCount > 3 * limits.files) throw listing.tooManyFilesError()
    for await (const entry of zip.eachEntry()) {
      const path = pathOf(entry)
      if (path === '[Content_Types].xml') return null
      if (yauzl.validateFileName(path))
        throw new UnreadableError(name, `“${path}” leads out of this archive. Make it again from the folder itself.`)
      if (!listing.shouldImport(path) || path.endsWith('/') || path === '') continue
      if (entry.isEncrypted())
        throw new UnreadableError(name, 'This archive has a password. Make it again without one.')
      if (((entry.externalFileAttributes >>> 16) & fileType) === symbolicLink) listing.skipSymlink(path)
      else listing.add({ path, size: entry.uncompressedSize, read: () => unzipEntry(zip, entry, path) })
    }
  } catch (error) {
    throw error instanceof UnreadableError ? error : new UnreadableError(name, damaged)
  }
  return listing.source(true)
}

/** An entry's path. Many programs write names in UTF-8 without setting the UTF-8 flag. */
function pathOf({ fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields }: Entry): string {
  const name = isUtf8(raw) ? raw.toString() : yauzl.getFileNameLowLevel(flags, raw, extraFields, false)
  return name.replaceAll('\\', '/').replace(/^\.\//, '')
}

async function unzipEntry(zip: ZipFile, entry: Entry, path: string): Promise<Buffer> {
  const bytes = await zip
    .openReadStreamPromise(entry)
    .then(buffer)
    .catch(() => null)
  if (!bytes || crc32(bytes) !== entry.crc32) throw new UnreadableError(path, damaged)
  return bytes
}
