import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

// The manual is read at run time, so editing it needs no new build.
const folder = () => join(/* turbopackIgnore: true */ process.cwd(), 'docs')

/** The manual's pages and pictures, by their paths in docs/. */
export function listManualFiles(): string[] {
  const found = globSync(['*.md', '*/*.md', 'pictures/*.{png,gif}'], { cwd: folder() })

  return found.map((path) => path.replaceAll('\\', '/')).toSorted()
}

/** Null for anything that isn't listed, so a path from a request can reach no other file. */
export function readManualFile(path: string): Buffer<ArrayBuffer> | null {
  if (!listManualFiles().includes(path)) return null

  return readFileSync(/* turbopackIgnore: true */ join(/* turbopackIgnore: true */ folder(), path))
}

type Picture = { bytes: Buffer<ArrayBuffer>; type: string; width: number; height: number }

/** A picture of docs/pictures, with the size that its header gives. */
export function readManualPicture(name: string): Picture | null {
  const bytes = /\.(?:png|gif)$/.test(name) && readManualFile(`pictures/${name}`)
  if (!bytes) return null

  return name.endsWith('.gif')
    ? { bytes, type: 'image/gif', width: bytes.readUInt16LE(6), height: bytes.readUInt16LE(8) }
    : { bytes, type: 'image/png', width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) }
}
