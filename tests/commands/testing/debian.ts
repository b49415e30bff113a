import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

/** apt refuses to run twice at once, so one command waits for another. */
const oneAtATime = ['/tmp/quorum-apt.lock', 'apt-get']

/** The commands that install Debian packages, each as a program with its arguments. For root. */
export function aptInstallCommands(...packages: string[]): [string, string[]][] {
  return [
    ['flock', [...oneAtATime, 'update']],
    ['flock', [...oneAtATime, 'install', '-y', '--no-install-recommends', ...packages]],
  ]
}

/** Installs packages without starting their services. Does nothing unless this is root on Debian. */
export function installIfRootOnDebian(...packages: string[]): void {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return

  // In runlevel 1, packages do not start their services.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' }
  for (const [file, args] of aptInstallCommands(...packages)) spawnSync(file, args, { env, timeout: 240_000 })
}
