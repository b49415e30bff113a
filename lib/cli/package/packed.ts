import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { unpackArchive } from './archive.ts'

export type PackageMetadata = {
  /** The path of the build's folder in the package. */
  build: string
  /** The target of each symlink in the build, by its path. npm does not pack symlinks. */
  links: Record<string, string>
  /** The commit that it was made from, and whether there were uncommitted changes. Missing in the installed package of an old site. */
  commit?: string | null
  hasChanges?: boolean
  /** The address of the repository, for `--version`. */
  repository?: string | null
}

/** The folder in the repository into which the package is written. */
export const packageFolder: string = join('.next', 'package')

export const metadataFile = 'packed.json'

export const archiveFile = 'site.br'

/** Reads the metadata of the installed package that this process runs from. Returns null in a clone. */
export function readPackageMetadata(): PackageMetadata | null {
  const file = join(root, metadataFile)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as PackageMetadata) : null
}

export function unpackSite(from: string, { links }: PackageMetadata, to: string): void {
  unpackArchive(readFileSync(join(from, archiveFile)), to)
  for (const [path, target] of Object.entries(links)) {
    mkdirSync(dirname(join(to, path)), { recursive: true })
    symlinkSync(target, join(to, path), 'junction')
  }
}
