import { spawnSync } from 'node:child_process'
import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'
import { chromium } from '@playwright/test'

/** The headless shell comes first: without the parts for windows, pages open in a third of the time. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']

/** The features that Playwright disables, repeated here because Chromium uses only the last --disable-features. */
const playwrightsOwn = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'TcpPortRandomizationWin',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
  'msForceBrowserSignIn',
  'msEdgeUpdateLaunchServicesPreferredVersion',
  'SuppressFullscreenFromUnfocusedView',
]

/** Hidden pages of the address bar. Loading them costs twice as much as a window without them. */
const addressBar = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup']

/** No background traffic, and no sandbox for root, where Chromium refuses to start with one. */
export const chromiumArgs: string[] = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-gpu',
  '--disable-quic',
  // Otherwise a new window starts a second process when it opens the site, a tenth of the CPU time of a page.
  '--renderer-process-limit=1',
  `--disable-features=${[...playwrightsOwn, ...addressBar].join(',')}`,
]

/** The first Chromium that runs: CHROMIUM_PATH, one on the PATH, Playwright's, or an installed Chrome or Edge. */
export function findChromium(): string | undefined {
  if (process.env.CHROMIUM_PATH) return runs(process.env.CHROMIUM_PATH) ? process.env.CHROMIUM_PATH : undefined

  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean)
  const onPath = NAMES.flatMap((name) => folders.map((folder) => join(folder, name)))
  return [...onPath, chromium.executablePath(), ...installedBrowserPaths(process.platform, process.env)].find(runs)
}

/** Where Chrome and Edge install themselves: the places of Playwright's channels, and a Mac user's own applications. */
export function installedBrowserPaths(platform: NodeJS.Platform, env: Partial<NodeJS.ProcessEnv>): string[] {
  if (platform === 'darwin') {
    const folders = ['/Applications', ...(env.HOME ? [`${env.HOME}/Applications`] : [])]
    const names = ['Google Chrome', 'Microsoft Edge', 'Chromium']
    return names.flatMap((name) => folders.map((folder) => `${folder}/${name}.app/Contents/MacOS/${name}`))
  }

  if (platform === 'win32') {
    const folders = [env.LOCALAPPDATA, env.PROGRAMFILES, env['PROGRAMFILES(X86)']].filter(Boolean)
    const programs = ['Google\\Chrome\\Application\\chrome.exe', 'Microsoft\\Edge\\Application\\msedge.exe']
    return programs.flatMap((program) => folders.map((folder) => `${folder}\\${program}`))
  }

  return ['/opt/google/chrome/chrome', '/opt/microsoft/msedge/msedge']
}

/** Some systems have only a stub that explains how to install the browser. */
function runs(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
  } catch {
    return false
  }

  // On Windows, --version opens a window instead.
  if (process.platform === 'win32') return true

  return spawnSync(path, ['--version', ...chromiumArgs], { timeout: 20_000 }).status === 0
}
