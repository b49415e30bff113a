// Runs npm with a suitable Node.
import { spawn } from 'node:child_process'
import { delimiter, dirname } from 'node:path'
import process from 'node:process'
import { findProgram } from '../../programs/install.mjs'
import { isWindowsOnArm } from '../../programs/installer.mjs'

/** Whether npm, run with this Node, installs all packages that the site's Node needs. */
export function canInstallWithThisNode() {
  // npm picks native packages for the processor of the Node that runs it. The Node that we install may be for another
  // processor, such as x64 on Windows for Arm.
  if (isWindowsOnArm() || findProgram('nodejs')) return false

  // npm silently skips optional packages whose `engines` exclude the Node version, and the native parts of Tailwind,
  // Rolldown and others need 20.19, or 22.12 and newer.
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
  return (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22
}

/**
 * Runs npm in `cwd` with the Node binary `node`. Returns the exit code and the output.
 * @type {(node: string, cwd: string, args: string[]) => Promise<{ code: number, output: string }>}
 */
export function npm(node, cwd, args) {
  // Under npx, npm 9 names npx's script here, which would take `install` for a package to run.
  const script = process.env.npm_execpath?.replace(/npx-cli\.js$/, 'npm-cli.js')
  const [file, first] = script?.endsWith('.js') ? [node, [script]] : ['npm', []]
  const env = { ...process.env, PATH: dirname(node) + delimiter + (process.env.PATH ?? '') }
  return new Promise((resolve) => {
    const shell = process.platform === 'win32' && file === 'npm'
    // Without a log level, npm would inherit `npm start --silent` and hide the errors that we parse and print.
    const all = [...first, ...args, '--no-audit', '--no-fund', '--loglevel=warn']
    const child = spawn(file, all, { cwd, shell, env, stdio: ['ignore', 'pipe', 'pipe'] })
    /** @type {Buffer[]} */
    const parts = []
    child.stdout.on('data', (part) => parts.push(part))
    child.stderr.on('data', (part) => parts.push(part))
    child.on('error', (error) => resolve({ code: 1, output: `npm could not be started: ${error.message}` }))
    child.on('close', (code) => resolve({ code: code ?? 1, output: Buffer.concat(parts).toString('utf8') }))
  })
}
