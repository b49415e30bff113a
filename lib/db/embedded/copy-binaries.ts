import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, mkdtemp, readFile, realpath, rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { type Binaries, postgresBinariesInFolder } from './binaries.ts'

/** C headers, manuals and terminal data are not copied: they are most of the files, and PostgreSQL never reads them. */
const unusedFolders = new Set(['conda-meta', 'doc', 'gtk-doc', 'include', 'man', 'pgxs', 'pkgconfig', 'terminfo'])

/** Copies conda-forge's PostgreSQL to the folder `to`, readable by every account, unless it is already there. */
export async function copyPostgresBinaries(binaries: Binaries, to: string): Promise<Binaries> {
  const copied = postgresBinariesInFolder(join(to, 'bin'))
  if (existsSync(to)) return copied
  const from = dirname(dirname(await realpath(binaries.postgres)))
  const draft = await mkdtemp(`${to}.new-`)
  try {
    await cp(from, draft, {
      recursive: true,
      verbatimSymlinks: true,
      filter: (file) => !unusedFolders.has(basename(file)),
    })
    for (const program of Object.values(postgresBinariesInFolder(join(draft, 'bin'))))
      await rewriteInstallPath(program, from, to)
    spawnSync('chmod', ['-R', 'go+rX', draft])
    await rename(draft, to)
  } catch (error) {
    // Ignore the error if another Quorum process has made the same copy in the meantime.
    if (!existsSync(to)) throw error
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
  return copied
}

/**
 * Replaces the installation path inside a binary, as micromamba does. PostgreSQL uses the path to find time zones and
 * other files. A longer path fits, because conda-forge reserves 255 bytes for it, padded with zeros.
 */
async function rewriteInstallPath(program: string, from: string, to: string): Promise<void> {
  const bytes = await readFile(program)
  for (let start = bytes.indexOf(from); start >= 0;) {
    const end = bytes.indexOf(0, start)
    const text = bytes.toString('utf8', start, end).split(from).join(to)
    const length = bytes.fill(0, start, end).write(text, start)
    start = bytes.indexOf(from, start + length)
  }
  await writeFile(program, bytes)
}
