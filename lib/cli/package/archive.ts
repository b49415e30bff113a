import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

// The site's thousands of files are packed into one archive, because npm checks each file of a package against the
// ignore rules of every folder above it. That took most of the time of `npm pack`.

/** File contents by path. Paths use forward slashes. */
export type Files = Map<string, Buffer>

/** Adds the files in `from` to `files`, under `to`. `isWanted` gets each path below `from`, with a leading slash. */
export function addFolder(files: Files, from: string, to: string, isWanted: (path: string) => boolean): void {
  const walk = (folder: string): void => {
    for (const entry of readdirSync(join(from, folder), { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`
      if (!isWanted(path)) continue
      if (entry.isDirectory()) walk(path)
      else if (entry.isFile()) files.set(to + path, readFileSync(join(from, path)))
    }
  }
  walk('')
}

/** An archive of these files: a line with their paths and lengths, then their contents, compressed. */
export function archiveOf(files: Files): Buffer {
  const list = [...files].map(([path, { length }]) => [path, length])
  // Higher Brotli quality levels save little space and take several times as long.
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 3,
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
  }
  return brotliCompressSync(Buffer.concat([Buffer.from(`${JSON.stringify(list)}\n`), ...files.values()]), { params })
}

export function unpackArchive(archive: Buffer, to: string): void {
  const all = brotliDecompressSync(archive)
  let at = all.indexOf('\n') + 1
  const list = JSON.parse(all.toString('utf8', 0, at)) as [path: string, length: number][]
  for (const folder of new Set(list.map(([path]) => dirname(path)))) mkdirSync(join(to, folder), { recursive: true })
  for (const [path, length] of list) {
    writeFileSync(join(to, path), all.subarray(at, at + length))
    at += length
  }
}
