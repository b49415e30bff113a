import { mkdirSync, readdirSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { defineConfig, devices, type PlaywrightTestConfig } from '@playwright/test'
import { chromiumArgs, findChromium } from '#tests/support/browser/chromium'
import { freePort } from '#tests/support/network/ports'
import { requirePreparedClone } from '#tests/support/runner/prepared-clone'
import { quickBrowserFile } from '#tests/support/runner/tiers'
import { workersHere } from '#tests/support/runner/workers'
import { oidcClient } from '#tests/support/sign-in/oidc-client'
import { siteLog } from '#tests/support/sites/log'

// An old Node must get this far, so the imports above use nothing that it lacks, such as `globSync`.
requirePreparedClone()

// Every process of the run loads this file. The first one chooses the port, the others inherit it.
process.env.QUORUM_E2E_PORT ??= String(await freePort())
process.env.QUORUM_E2E_OIDC_PORT ??= String(await freePort())
process.env.QUORUM_E2E_CHROMIUM ??= findChromium() ?? ''
const port = process.env.QUORUM_E2E_PORT
const baseURL = `http://127.0.0.1:${port}`

/** Pages are open for a second or two: optimizing their scripts would take longer than running them. */
const scripts = '--js-flags=--no-opt --no-maglev --single-threaded-gc'

/** These change shared state, such as the site's settings, so they run after the others, one by one. */
const runsAlone = (file: string) => /^(?:mentions|short-timeboxes)\./.test(basename(file))
/** This reads the log of the shared site, in each shard. */
const last = 'log.spec.ts'

const tier = process.env.QUORUM_E2E_TIER
const tierOf = (file: string) => (`tests/e2e/${file}` === quickBrowserFile ? 'quick' : 'slow')
const files = readdirSync('tests/e2e', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.spec.ts'))
  .filter((file) => !tier || tierOf(file) === tier)

mkdirSync(dirname(siteLog), { recursive: true })

/** The production build, with a data folder of its own. */
const sharedSite: NonNullable<PlaywrightTestConfig['webServer']> = {
  // log.spec.ts reads this log at the end.
  command: `"${process.execPath}" tests/e2e/support/start-site.ts > "${siteLog}" 2>&1`,
  url: `${baseURL}/api/health`,
  timeout: 240_000,
  env: {
    PORT: port,
    HOST: '127.0.0.1',
    BACKUPS: 'off',
    QUORUM_DATA: `.data/e2e/${port}`,
    // Runs only during sign-in-provider.spec.ts.
    OIDC_ISSUER: `http://127.0.0.1:${process.env.QUORUM_E2E_OIDC_PORT}`,
    OIDC_CLIENT_ID: oidcClient.clientId,
    OIDC_CLIENT_SECRET: oidcClient.clientSecret,
    OIDC_NAME: 'Example ID',
  },
  gracefulShutdown: { signal: 'SIGTERM', timeout: 10_000 },
  stdout: 'ignore',
  stderr: 'pipe',
}

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'tests/.results/e2e',
  workers: workersHere().browsers,
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  timeout: 600_000,
  // Usually immediate. But after a form was sent, this includes the start of the next page's scripts, which has taken
  // over 15 seconds on a busy machine.
  expect: { timeout: 60_000 },
  reporter: [['list'], ['json', { outputFile: 'tests/.results/e2e.json' }]],
  use: {
    // Otherwise a missing button takes a test's whole ten minutes.
    actionTimeout: 90_000,
    ...devices['Desktop Chrome'],
    baseURL,
    // Recording every test takes a fifth of the time. QUORUM_TRACE=1 keeps the traces of failed tests.
    trace: process.env.QUORUM_TRACE ? 'retain-on-failure' : 'off',
    screenshot: 'only-on-failure',
    launchOptions: { executablePath: process.env.QUORUM_E2E_CHROMIUM, args: [...chromiumArgs, scripts] },
  },
  // 'alone' and 'last' are teardowns, because those also run after a failure. A teardown waits for its project and all that
  // depends on it. It can't have a teardown of its own (Playwright would run neither), so 'last' belongs to an empty project.
  projects: [
    { name: 'start', testMatch: [], teardown: 'last' },
    {
      name: 'together',
      testMatch: files.filter((file) => !runsAlone(file) && file !== last),
      dependencies: ['start'],
      teardown: 'alone',
    },
    { name: 'alone', testMatch: files.filter(runsAlone), workers: 1 },
    { name: 'last', testMatch: files.filter((file) => file === last), workers: 1 },
  ],
  webServer: tier === 'quick' ? [] : sharedSite,
})
