import { existsSync } from 'node:fs'
import { Refusal } from '#lib/cli/command/refusal'
import { runChildProgram, runTool } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'
import { aptInstallCommands } from '#tests/commands/testing/debian'
import { findChromium } from '#tests/support/chromium'

const TIMEOUT_MS = 4 * 60_000

/**
 * The path of a Chromium for the browser tests. Installs it if possible: with Playwright or, as root, from Debian's
 * packages.
 * @throws Refusal with what to do
 */
export async function ensureChromium(): Promise<string> {
  await ensureFallbackFonts()
  const found = findChromium()
  if (found) return found
  if (process.env.CHROMIUM_PATH) throw new Refusal(`CHROMIUM_PATH is ${process.env.CHROMIUM_PATH}, which does not run.`)
  for (const install of [installWithPlaywright, installWithApt]) {
    await install()
    const installed = findChromium()
    if (installed) {
      printStep(`Chromium is installed: ${installed}`)
      return installed
    }
  }
  throw new Refusal(
    'The end-to-end tests need Chromium: there is none here, and it could not be installed. Install the package ' +
      '"chromium", Google Chrome or Microsoft Edge, or name one: CHROMIUM_PATH=/path/to/chromium npm test',
  )
}

/**
 * Downloads the browser first, because its host may be unreachable; then installs the libraries that it needs, if allowed.
 */
async function installWithPlaywright(): Promise<void> {
  printStep('no Chromium here, trying playwright install')
  const env = { PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '10000' }
  const { code } = await runTool('playwright', ['install', 'chromium'], { env, timeoutMs: TIMEOUT_MS })
  if (code !== 0 || findChromium() || !(await mayInstall())) return
  await runTool('playwright', ['install-deps', 'chromium'], { timeoutMs: TIMEOUT_MS })
}

/** Installs Chromium with apt, preferably the headless shell, which Debian 12 has and Ubuntu lacks. */
async function installWithApt(): Promise<void> {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return
  const env = { DEBIAN_FRONTEND: 'noninteractive' }
  for (const name of ['chromium-headless-shell', 'chromium']) {
    printStep(`trying apt-get install ${name}`)
    for (const [program, args] of aptInstallCommands(name))
      await runChildProgram(program, args, { env, timeoutMs: TIMEOUT_MS })
    if (findChromium()) return
  }
}

/**
 * Installs the fonts that pages show until their own load. A test measures them, and Debian's Chromium does not require
 * them.
 */
async function ensureFallbackFonts(): Promise<void> {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return
  if (existsSync('/usr/share/fonts/truetype/liberation')) return
  printStep('trying apt-get install fonts-liberation')
  const options = { env: { DEBIAN_FRONTEND: 'noninteractive' }, timeoutMs: TIMEOUT_MS }
  for (const [program, args] of aptInstallCommands('fonts-liberation')) await runChildProgram(program, args, options)
}

/**
 * Whether this account may install packages: as root, or with sudo without a password, since no one may be there to
 * type it.
 */
export async function mayInstall(): Promise<boolean> {
  return process.getuid?.() === 0 || (await runChildProgram('sudo', ['-n', 'true'])).code === 0
}
