import { isUtf8 } from 'node:buffer'
import { buffer } from 'node:stream/consumers'
import { crc32 } from 'node:zlib'
import yauzl, { type Entry, type ZipFile } from 'yauzl'
import type { Source } from '#domains/import/planned-item-types'
import { limits } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { FileListing } from './collect-file-list.ts'
import { decodeOldEncoding } from './decode-text.ts'
import { UnreadableError } from './unreadable-file-errors.ts'

const damaged = () => t('This archive is damaged. Make it again, or download it again.')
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
    const entries = await Array.fromAsync(zip.eachEntry())
    // Windows writes names in its own code page. Together, they show which one.
    const oldNames = entries.filter(hasNonUtf8Name).flatMap(({ fileNameRaw }) => [fileNameRaw, Buffer.alloc(1)])
    const decoded = oldNames[0] ? (await decodeOldEncoding(Buffer.concat(oldNames), 'cp850')).split('\0') : []
    for (const entry of entries) {
      const path = ((hasNonUtf8Name(entry) && decoded.shift()) || unicodeNameOf(entry))
        .replaceAll('\\', '/')
        .replace(/^\.\//, '')
      if (path === '[Content_Types].xml') return null
      if (yauzl.validateFileName(path))
        throw new UnreadableError(
          name,
          t('“{path}” leads out of this archive. Make it again from the folder itself.', { path }),
        )
      if (!listing.shouldImport(path) || path.endsWith('/') || path === '') continue
      if (entry.isEncrypted())
        throw new UnreadableError(name, t('This archive has a password. Make it again without one.'))
      if (((entry.externalFileAttributes >>> 16) & fileType) === symbolicLink) listing.skipSymlink(path)
      else listing.add({ path, size: entry.uncompressedSize, read: () => unzipEntry(zip, entry, path) })
    }
  } catch (error) {
    throw error instanceof UnreadableError ? error : new UnreadableError(name, damaged())
  }
  return listing.source(true)
}

/** Many programs write names in UTF-8 without setting the UTF-8 flag. The field 0x7075 repeats a name in UTF-8. */
const hasNonUtf8Name = ({ fileNameRaw, extraFields }: Entry) =>
  !isUtf8(fileNameRaw) && !extraFields.some(({ id }) => id === 0x7075)

const unicodeNameOf = ({ fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields }: Entry) =>
  isUtf8(raw) ? raw.toString() : yauzl.getFileNameLowLevel(flags, raw, extraFields, false)

async function unzipEntry(zip: ZipFile, entry: Entry, path: string): Promise<Buffer> {
  const bytes = await zip
    .openReadStreamPromise(entry)
    .then(buffer)
    .catch(() => null)
  if (!bytes || crc32(bytes) !== entry.crc32) throw new UnreadableError(path, damaged())
  return bytes
}
