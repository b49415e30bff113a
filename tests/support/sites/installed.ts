import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { shellEnv } from '#tests/bench/clone'
import { freePort } from '#tests/support/network/ports'
import { untilAnswers } from '#tests/support/sites/answers'

const run = promisify(execFile)

/** A site that runs from an installed package. `folder` was empty before. */
export type InstalledSite = { url: string; folder: string; remove(): Promise<void> }

/** A package that npm made, and the paths of its files. */
export type Packed = { tarball: string; files: string[] }

/** Packs a folder or a git URL. A site takes over our build of the same sources. */
export async function pack(what: string, to: string): Promise<Packed> {
  const env = { ...shellEnv(), QUORUM_BUILDS: resolve(currentBuildFolder(), '..') }
  const options = ['--json', '--ignore-scripts=false', '--pack-destination', to, '--prefer-offline', '--allow-git=all']
  const { stdout } = await run('npm', ['pack', what, ...options], { cwd: to, env, maxBuffer: 1e8 })
  // The JSON follows the output of our scripts. It is an array, or from npm 12 on an object by package name.
  const [{ filename, files }] = Object.values(JSON.parse(stdout.slice(stdout.search(/^[[{]$/m)))) as [
    { filename: string; files: { path: string }[] },
  ]
  return { tarball: join(to, filename), files: files.map(({ path }) => path) }
}

/** Commits a folder's files to a new git repository there. Returns its URL for npm. */
export async function commitAll(folder: string): Promise<string> {
  const git = (...args: string[]) =>
    run('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args], { cwd: folder })
  await git('init', '--quiet')
  await git('add', '--all')
  await git('commit', '--quiet', '--message', 'Everything')
  return `git+file://${folder}`
}

/** Installs a package into an empty folder, with these options for npm, and starts its site. */
export async function installSite(tarball: string, ...options: string[]): Promise<InstalledSite> {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-installed-'))
  await chmod(folder, 0o755)
  await writeFile(join(folder, 'package.json'), '{}')
  const install = ['install', tarball, '--no-audit', '--no-fund', '--prefer-offline', ...options]
  await run('npm', install, { cwd: folder, env: shellEnv(), maxBuffer: 1e8 })
  const port = await freePort()
  const url = `http://127.0.0.1:${port}`
  const site = spawn('npx', ['quorum', 'start'], {
    cwd: folder,
    env: { ...shellEnv(), PORT: String(port), LOG_LEVEL: 'error' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  site.stdout.resume()
  // npx exits before the site does. The pipe closes when both are gone.
  const closed = once(site, 'close')
  const remove = async (): Promise<void> => {
    site.kill('SIGTERM')
    await closed
    // On a busy machine PostgreSQL may still be writing its last files.
    await rm(folder, { recursive: true, force: true, maxRetries: 10 })
  }
  try {
    await untilAnswers(site, url)
  } catch (error) {
    await remove()
    throw error
  }
  return { url, folder, remove }
}
