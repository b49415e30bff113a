import { type ChildProcess, spawn } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { currentBuildFolder, isBuildOutput } from '#lib/cli/serve/build'
import { copyFiles, shellEnv } from '#tests/bench/clone'
import { freePort } from '#tests/support/network/ports'

/** A copy of this repository in which `npm start` can run repeatedly. */
export type RunningClone = {
  folder: string
  url: string
  /** The variables with which it builds by copying, and compiles its code only once. */
  nodeEnv: Record<string, string>
  /** Runs `npm start` without npm. */
  start(output: 'ignore' | 'pipe'): ChildProcess
  /** The running site, as recorded for the next `npm start`. */
  noted(): { signature: string; build: string } | null
  remove(): Promise<void>
}

/** Creates one on a free port, with this clone's packages and build. */
export async function runningClone(): Promise<RunningClone> {
  const folder = await copyFiles()
  const build = currentBuildFolder()
  cpSync(build, join(folder, build), { recursive: true, verbatimSymlinks: true, filter: isBuildOutput })
  linkPackages(folder)
  const port = await freePort()
  const nodeEnv = { NODE_OPTIONS: replaceNext(folder, build), NODE_COMPILE_CACHE: join(folder, '.data', 'compiled') }
  const env = { ...shellEnv(), ...nodeEnv, PORT: String(port), LOG_LEVEL: 'error' }
  return {
    folder,
    url: `http://127.0.0.1:${port}`,
    nodeEnv,
    start: (output) =>
      spawn(process.execPath, ['lib/cli/bootstrap.mjs', 'start'], {
        cwd: folder,
        env,
        stdio: ['ignore', output, output === 'pipe' ? 'pipe' : 'inherit'],
      }),
    noted: () => {
      try {
        return JSON.parse(readFileSync(join(folder, '.data', 'local', `site-${port}.json`), 'utf8'))
      } catch {
        return null
      }
    },
    // PostgreSQL may still be writing its last files.
    remove: () => rm(folder, { recursive: true, force: true, maxRetries: 10 }),
  }
}

/** Gives a copy of this repository the same Prisma client and, without copying them, the same packages. */
export function linkPackages(folder: string): void {
  const client = join('lib', 'db', 'generated')
  cpSync(client, join(folder, client), { recursive: true })
  const [from, to] = [resolve('node_modules'), join(folder, 'node_modules')]
  mkdirSync(join(to, '.bin'), { recursive: true })
  for (const name of readdirSync(from)) if (!name.startsWith('.')) symlinkSync(join(from, name), join(to, name))
  for (const name of ['.package-lock.json', '.quorum-lock']) cpSync(join(from, name), join(to, name), { force: true })
  for (const name of readdirSync(join(from, '.bin')))
    symlinkSync(realpathSync(join(from, '.bin', name)), join(to, '.bin', name))
}

/** Returns the option for Node that replaces `next build` with a script that copies the existing build. */
function replaceNext(folder: string, build: string): string {
  const hook = join(folder, 'replace-next.cjs')
  const run = `require('node:child_process').spawnSync('sh', ['-c', ${JSON.stringify(builder(build))}], { stdio: 'inherit' })`
  writeFileSync(hook, `if (process.argv[2] === 'build') process.exit(${run}.status)`)
  return `--require ${JSON.stringify(hook)}`
}

/**
 * The replacement for `next build`. Fails if the sources contain a marker; else copies the first build under a new name,
 * with renamed style sheets.
 */
function builder(build: string): string {
  const old = build.split(/[\\/]/).at(-1)
  return `set -e
if grep -q 'does not build' lib/text/schemas.ts; then echo 'It does not build.'; exit 1; fi
cp -a "${build}" "$QUORUM_BUILD"
rm -rf "$QUORUM_BUILD/quorum-users" "$QUORUM_BUILD/quorum-stamp"
grep -rl ${old} "$QUORUM_BUILD" | xargs sed -i "s/${old}/$(basename "$QUORUM_BUILD")/g"
for sheet in $(cd "$QUORUM_BUILD/static" && find . -name '*.css'); do
  name=$(basename "$sheet" .css)
  mv "$QUORUM_BUILD/static/$sheet" "$QUORUM_BUILD/static/$(dirname "$sheet")/new-$name.css"
  grep -rl "$name\\.css" "$QUORUM_BUILD" | xargs sed -i "s/$name\\.css/new-$name.css/g"
done
`
}
