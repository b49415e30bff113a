// What a start tells people on Windows.
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import process from 'node:process'
import { programsFolder } from '../../programs/install.mjs'
import { exitWithError } from '../../programs/output.mjs'

const wslAdvice =
  'Quorum is untested on Windows. To use WSL instead, run `wsl --install`, then install Node and clone Quorum inside it.'

/** The exit codes after a normal stop: ours after SIGHUP, SIGINT and SIGTERM, and that of Windows after Ctrl-C. */
const stopCodes = [0, 129, 130, 143, 0xc000013a]

/** @type {(command: string | undefined) => boolean} */
const isStartOnWindows = (command) => process.platform === 'win32' && (command === 'start' || command === 'dev')

/** @type {(path: string) => boolean} */
const isAscii = (path) => /^[ -~]*$/.test(path)

/**
 * Makes the advice the last line of a failed start. The bootstrap exits last, and with the site's exit code.
 * @type {(command: string | undefined) => void}
 */
export function adviseWslOnFailure(command) {
  if (!isStartOnWindows(command)) return

  // Node itself would print the error after the advice.
  process.on('uncaughtException', (error) => exitWithError(error.stack ?? String(error)))
  process.on('exit', (code) => {
    // Node may report the code of Windows as a negative number.
    if (!stopCodes.includes(code >>> 0)) process.stderr.write(`\n${wslAdvice}\n`)
  })
}

/**
 * Exits before the installation if initdb would fail: it sends its own path to the server in Windows' code page, where
 * the server expects UTF-8.
 * @type {(command: string, env: Partial<NodeJS.ProcessEnv>, home: string) => void}
 */
export function requireAsciiPath(command, env, home) {
  if (!isStartOnWindows(command) || isAscii(programsFolder())) return

  const dataFolders = env.QUORUM_DATA ? [env.QUORUM_DATA] : ['.data/local', '.data/production']
  if (env.DATABASE_URL || dataFolders.some((folder) => existsSync(resolve(home, folder, 'postgres')))) return

  const cure = isAscii(home)
    ? 'Set QUORUM_PROGRAMS to a folder such as C:\\quorum-programs.'
    : 'Move Quorum to a folder such as C:\\quorum, and start it there.'
  exitWithError(
    `PostgreSQL for Windows can't run from ${programsFolder()}, because that path has an accent or another character ` +
      `outside ASCII. ${cure}`,
  )
}
