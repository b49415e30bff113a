import { existsSync } from 'node:fs'
import { Refusal } from '#lib/cli/command/refusal'
import { runTool } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'
import { installWithApt, mayInstall } from '#tests/commands/testing/debian'
import { findChromium } from '#tests/support/browser/chromium'

const TIMEOUT_MS = 4 * 60_000

/**
 * The path of a Chromium for the browser tests. Installs it if possible: from Debian's packages, or with Playwright.
 * @throws Refusal with what to do
 */
export async function ensureChromium(): Promise<string> {
  await ensureFallbackFonts()
  const found = findChromium()
  if (found) return found
  if (process.env.CHROMIUM_PATH) throw new Refusal(`CHROMIUM_PATH is ${process.env.CHROMIUM_PATH}, which does not run.`)
  for (const install of [installFromDebian, installWithPlaywright]) {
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
async function installFromDebian(): Promise<void> {
  for (const name of ['chromium-headless-shell', 'chromium']) {
    await installWithApt([name])
    if (findChromium()) return
  }
}

/**
 * Installs the fonts that pages show until their own load. A test measures them, and Debian's Chromium does not require
 * them.
 */
async function ensureFallbackFonts(): Promise<void> {
  if (!existsSync('/usr/share/fonts/truetype/liberation')) await installWithApt(['fonts-liberation'])
}
