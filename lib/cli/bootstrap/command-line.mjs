// Writes the commands that messages tell an operator to run.
import { existsSync, readFileSync } from 'node:fs'
import process from 'node:process'

/**
 * @typedef {object} CommandOptions
 * @property {string} [args] - what follows the command's name
 * @property {string} [settings] - one setting, such as `PORT=3001`
 * @property {string} [account] - who must run it; by default, the account that runs this process
 */

/** The command that `setup` and `deploy` install on a server, from lib/cli/deploy/quorum.sh. */
export const serverCommandFile = '/usr/local/bin/quorum'

/**
 * `sudo quorum` if this machine has that command for the site in this folder, and otherwise `call`.
 * @type {(home: string, call: string, file?: string) => string}
 */
export function callFor(home, call, file = serverCommandFile) {
  try {
    return readFileSync(file, 'utf8').includes(`\nfolder=${home}\n`) ? 'sudo quorum' : call
  } catch {
    return call
  }
}

/**
 * A command that works when it is pasted into the operator's shell, in any folder. Outside the site's folder, npx would
 * ask the registry for a package named quorum, which isn't ours.
 * @param {{ home: string, call?: string }} place - `call` is `npm run`, `npx quorum`, `sudo quorum`, or in a container `quorum`
 * @param {string} command
 * @param {CommandOptions} [options]
 */
export function commandLineOf({ home, call = 'npm run' }, command, { args, settings, account } = {}) {
  if (call === 'sudo quorum') return ['sudo', settings, 'quorum', command, args].filter(Boolean).join(' ')

  const words = call === 'npm run' ? npmScriptWords(command, args) : [call, command, args]
  if (process.platform === 'win32') return powerShellLineOf(home, settings, words)

  const line = [sudoWordsFor(account), settings, ...words].filter(Boolean).join(' ')

  return call === 'quorum' ? line : `cd ${quoted(home)} && ${line}`
}

/**
 * The PowerShell that comes with Windows has no `&&`, and sets a variable in a statement of its own.
 * @type {(home: string, setting: string | undefined, words: (string | undefined)[]) => string}
 */
function powerShellLineOf(home, setting, words) {
  // PowerShell would run a value that is neither a number nor quoted.
  const assignment = setting && `$env:${setting.replace(/^(\w+)=(?!'|\d+$)(.*)/, "$1='$2'")}`

  return [`cd ${quoted(home)}`, assignment, words.filter(Boolean).join(' ')].filter(Boolean).join('; ')
}

/** @type {(command: string, args: string | undefined) => string[]} */
function npmScriptWords(command, args) {
  const script = command === 'start' ? 'npm start' : `npm run ${command.replace('-', ':')}`

  // PowerShell drops the two dashes unless they are quoted.
  const dashes = process.platform === 'win32' ? "'--'" : '--'

  return args ? [script, dashes, args] : [script]
}

/**
 * Empty if the operator's shell belongs to this account. If they used sudo for this process, they need it again.
 * @type {(account: string | undefined) => string}
 */
function sudoWordsFor(account = accountNameOf(process.getuid?.())) {
  const shellAccount = process.env.SUDO_USER || accountNameOf(process.getuid?.())
  if (account === shellAccount) return ''

  return account === 'root' ? 'sudo' : `sudo -u ${account}`
}

/**
 * A text as one word of the shell, which on Windows is PowerShell.
 * @type {(text: string) => string}
 */
export function quoted(text) {
  if (/^[\w@=:./-]+$/.test(text)) return text

  return `'${text.replaceAll("'", process.platform === 'win32' ? "''" : "'\\''")}'`
}

/** @type {(uid: number | undefined) => string} */
export function accountNameOf(uid) {
  const accounts = existsSync('/etc/passwd') ? readFileSync('/etc/passwd', 'utf8').split('\n') : []
  const line = accounts.find((entry) => entry.split(':')[2] === String(uid))

  return line?.split(':')[0] ?? String(uid)
}
