import { existsSync } from 'node:fs'
import { type RunResult, runChildProgram } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'

const TIMEOUT_MS = 10 * 60_000

/** sudo drops our environment, so `env` sets these. Without systemd, runlevel 1 keeps services from starting. */
const unattended = ['env', 'DEBIAN_FRONTEND=noninteractive', 'RUNLEVEL=1']

/** apt refuses to run twice at once, so one command waits for another. */
const oneAtATime = ['flock', '/tmp/quorum-apt.lock']

const isRoot = () => process.getuid?.() === 0

/**
 * Whether this account may install packages: as root, or with sudo without a password, since no one may be there to
 * type it. With `-k`, a password that was typed a moment ago for something else doesn't count.
 */
export async function mayInstall(run = runChildProgram): Promise<boolean> {
  return isRoot() || (await run('sudo', ['-k', '-n', 'true'])).code === 0
}

/**
 * Installs packages on Debian or Ubuntu, and returns how apt ended. Returns null on other systems, or if this account may
 * not install.
 */
export async function installWithApt(packages: string[], run = runChildProgram): Promise<RunResult | null> {
  if (!existsSync('/etc/debian_version') || !(await mayInstall(run))) return null

  const [program = '', ...start] = [...(isRoot() ? [] : ['sudo', '-n']), ...unattended, ...oneAtATime, 'apt-get']
  const aptGet = (...args: string[]) => run(program, [...start, ...args], { timeoutMs: TIMEOUT_MS })

  printStep(`trying apt-get install ${packages.join(' ')}`)
  await aptGet('update')
  return aptGet('install', '-y', '--no-install-recommends', ...packages)
}
