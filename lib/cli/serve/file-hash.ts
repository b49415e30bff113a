import { createHash } from 'node:crypto'
import { lstatSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Hashes the files and folders in `names`, except those in `without`. Paths are relative to `base` and may be missing.
 * Only paths and contents count, not modification times, so that clones of the same sources get the same hash.
 */
export function hashOfFiles(base: string, names: readonly string[], without: readonly string[] = []): string {
  const hash = createHash('sha256')
  const add = (path: string): void => {
    const found =
      without.includes(path) || path.endsWith('.DS_Store')
        ? undefined
        : lstatSync(join(base, path), { throwIfNoEntry: false })
    if (found?.isDirectory()) for (const name of readdirSync(join(base, path)).sort()) add(join(path, name))
    if (!found?.isFile()) return
    const content = readFileSync(join(base, path))
    hash.update(`${path}\0${content.length}\0`).update(content)
  }
  for (const name of names) add(name)
  return hash.digest('hex')
}
