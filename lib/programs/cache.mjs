// Where micromamba keeps its downloads during an installation.
import { randomBytes } from 'node:crypto'
import { tmpdir } from 'node:os'
import { posix, win32 } from 'node:path'
import process from 'node:process'

/** Each process has its own, because installations of other clones may run at the same time. */
const temporaryName = `quorum-${randomBytes(4).toString('hex')}`

/**
 * The cache is in the programs folder, because the system user may not be able to write anywhere else. But Windows
 * allows a path 259 characters, and micromamba unpacks Node's files up to 180 deep (mamba#4275). So there it is in the
 * temporary folder, if that is shorter.
 * @type {(programsFolder: string, system?: { platform: string, temporaryFolder: string }) => string}
 */
export function cacheFolderFor(programsFolder, system = { platform: process.platform, temporaryFolder: tmpdir() }) {
  if (system.platform !== 'win32') return posix.join(programsFolder, 'cache')

  const usual = win32.join(programsFolder, 'cache')
  const temporary = win32.join(system.temporaryFolder, temporaryName)

  return temporary.length < usual.length ? temporary : usual
}
