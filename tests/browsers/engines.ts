import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'
import { programOf } from '#tests/browsers/programs'
import { Browser } from '#tests/browsers/webdriver'
import { freePort } from '#tests/support/network/ports'
import { ensureProgram } from '../../lib/programs/install.mjs'

/** A browser's driver: the command that starts it on a port, and what to ask it for. */
type Driver = { command: [string, ...string[]]; env?: Record<string, string>; capabilities: object }

const drivers = {
  WebKit: async (port: number): Promise<Driver> => ({
    // It has no headless mode.
    command: [
      'xvfb-run',
      '-a',
      '-s',
      '-screen 0 1280x1024x24',
      'WebKitWebDriver',
      '--host=127.0.0.1',
      `--port=${port}`,
    ],
    // Without a graphics card, screenshots would lag or be black.
    env: { WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
    capabilities: {},
  }),
  Firefox: async (port: number): Promise<Driver> => ({
    command: [await ensureProgram('geckodriver'), '--host=127.0.0.1', `--port=${port}`],
    capabilities: {
      'moz:firefoxOptions': {
        binary: programOf('firefox-esr'),
        args: ['-headless'],
        // The site is at 127.0.0.1. Without names, Firefox cannot reach its own services.
        prefs: { 'network.dns.disabled': true, 'network.proxy.type': 0 },
      },
    },
  }),
}

export const engines = Object.keys(drivers) as Engine[]
export type Engine = keyof typeof drivers

/** Starts a browser with a home folder of its own. `stop` ends it with all its processes. */
export async function startBrowser(engine: Engine): Promise<{ browser: Browser; stop(): Promise<void> }> {
  const port = await freePort()
  const url = `http://127.0.0.1:${port}`
  const { command, env, capabilities } = await drivers[engine](port)
  const [program, ...args] = command
  const home = mkdtempSync(join(tmpdir(), 'quorum-browser-'))
  const driver = spawn(program, args, {
    env: { PATH: process.env.PATH, HOME: home, TMPDIR: home, ...env } as unknown as NodeJS.ProcessEnv,
    stdio: 'ignore',
    detached: true,
  })
  const gone = once(driver, 'exit')
  const stop = async (): Promise<void> => {
    process.off('exit', kill)
    kill()
    await gone
    rmSync(home, { recursive: true, force: true, maxRetries: 5 })
  }
  function kill(): void {
    if (driver.pid && driver.exitCode === null) process.kill(-driver.pid)
  }
  process.once('exit', kill)
  try {
    await vi.waitFor(() => fetch(`${url}/status`), { timeout: 60_000 })
    const browser = await Browser.start(url, capabilities)
    return { browser, stop: () => browser.quit().finally(stop) }
  } catch (error) {
    await stop()
    throw new Error(`${engine} did not start. \`npm run test:browsers\` installs what it needs.`, { cause: error })
  }
}
