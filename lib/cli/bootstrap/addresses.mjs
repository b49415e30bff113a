// Adds download URLs to the lockfile, which saves a third of the time of `npm ci`: without URLs, npm first fetches each
// package's version list. The committed lockfile has no URLs, because each machine may use another registry.
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { npm } from './npm.mjs'

/** The name of the lockfile's temporary copy. npm up to 11 prefers it to package-lock.json; npm 12 ignores it. */
const LOCKFILE_COPY = 'npm-shrinkwrap.json'
/** @type {NodeJS.Signals[]} */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP']

/**
 * Runs `npm ci` with a copy of the lockfile that has download URLs, laid out like those of registry.npmjs.org. If the
 * configured registry uses another layout, runs `npm ci` again without the copy.
 * @type {(node: string, root: string, flags: string[]) => ReturnType<typeof npm>}
 */
export async function runNpmCiWithResolvedUrls(node, root, flags) {
  const run = await withLockfileCopy(root, await registryOf(node, root), () => npm(node, root, ['ci', ...flags]))
  return /code (?:E4\d\d|EINTEGRITY)/.test(run.output) ? npm(node, root, ['ci', ...flags]) : run
}

/** @type {(node: string, root: string) => Promise<string | undefined>} */
async function registryOf(node, root) {
  const { output } = await npm(node, root, ['config', 'get', 'registry'])
  return output.match(/^https?:\S+$/m)?.[0].replace(/\/?$/, '/')
}

/** @type {<T>(root: string, registry: string | undefined, work: () => Promise<T>) => Promise<T>} */
async function withLockfileCopy(root, registry, work) {
  if (!registry) return work()
  const file = join(root, LOCKFILE_COPY)
  const remove = () => rmSync(file, { force: true })
  /** @type {(signal: NodeJS.Signals) => void} */
  const stop = (signal) => {
    remove()
    process.kill(process.pid, signal)
  }
  writeFileSync(file, addResolvedUrls(readFileSync(join(root, 'package-lock.json'), 'utf8'), registry))
  for (const signal of SIGNALS) process.once(signal, stop)
  try {
    return await work()
  } finally {
    for (const signal of SIGNALS) process.off(signal, stop)
    remove()
  }
}

/** @type {(lockfile: string, registry: string) => string} */
function addResolvedUrls(lockfile, registry) {
  const lock = JSON.parse(lockfile)
  for (const [path, entry] of Object.entries(lock.packages)) {
    if (!entry.integrity || entry.resolved) continue
    const name = entry.name ?? path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length)
    entry.resolved = `${registry}${name}/-/${name.split('/').pop()}-${entry.version}.tgz`
  }
  return JSON.stringify(lock)
}
