/** apt refuses to run twice at once, so one command waits for another. */
const oneAtATime = ['/tmp/quorum-apt.lock', 'apt-get']

/** The commands that install Debian packages, each as a program with its arguments. For root. */
export function aptInstallCommands(...packages: string[]): [string, string[]][] {
  return [
    ['flock', [...oneAtATime, 'update']],
    ['flock', [...oneAtATime, 'install', '-y', '--no-install-recommends', ...packages]],
  ]
}
