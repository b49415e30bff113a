import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync } from 'node:fs'
import { chmod, mkdtemp, rename, rm } from 'node:fs/promises'
import { homedir, tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { previousRelease } from '#lib/db/migrate/previous-release'
import type { Bench } from '#tests/bench/bench'

const remove = (folder: string) => rm(folder, { recursive: true, force: true })

/** A folder like a fresh clone: all files that git tracks or would track, nothing installed. Deleted at the end. */
export function freshClone({ stops }: Bench): Promise<string> {
  return stops.open(copyFiles, remove, 60_000)
}

/** The release that figures are compared with. */
export const release = { name: previousRelease.number, commit: previousRelease.commit }

/**
 * A folder with a release, in the user's cache: its first start installs and builds it, and later runs reuse that. Null if
 * the repository lacks the commit, as a shallow clone does.
 */
export async function releaseClone(commit: string = release.commit): Promise<string | null> {
  const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'quorum', commit)
  if (existsSync(folder)) return folder
  if (spawnSync('git', ['cat-file', '-e', commit], { cwd: root }).status !== 0) return null
  const draft = `${folder}.${process.pid}`
  mkdirSync(draft, { recursive: true })
  const input = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: 2 ** 30 })
  execFileSync('tar', ['-x', '-C', draft], { input })
  await rename(draft, folder)
  return folder
}

async function emptyFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-bench-'))
  // Readable by other accounts, like a normal clone; PostgreSQL may run as one.
  await chmod(folder, 0o755)
  return folder
}

/** Copies all files that git tracks or would track into a new folder. */
export async function copyFiles(): Promise<string> {
  const folder = await emptyFolder()
  const list = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root })
  const names = list
    .toString()
    .split('\0')
    .filter((name) => name && existsSync(join(root, name)))
  for (const path of new Set(names.map(dirname))) mkdirSync(join(folder, path), { recursive: true })
  for (const name of names) copyFileSync(join(root, name), join(folder, name))
  return folder
}

/** The user's shell environment, without the variables that npm and our bootstrap added. */
export function shellEnv(): NodeJS.ProcessEnv {
  const ours = /^(npm_(?!config_)|NODE$|INIT_CWD$|QUORUM_STARTED_AT$)/
  const env = { ...process.env }
  for (const name of Object.keys(env)) if (ours.test(name)) delete env[name]
  const folders = (env.PATH ?? '').split(delimiter).filter((folder) => !folder.endsWith(join('node_modules', '.bin')))
  return { ...env, PATH: folders.join(delimiter) }
}

/** The same, with the clone's programs first in PATH, including its Node. */
export function cloneEnv(clone: string): NodeJS.ProcessEnv {
  const env = shellEnv()
  const path = `${join(clone, 'node_modules', '.bin')}${delimiter}${env.PATH}`
  return { ...env, PATH: path, NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' }
}
