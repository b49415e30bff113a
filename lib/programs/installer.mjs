// Finds or downloads micromamba, which installs conda-forge's packages. It is one file without dependencies.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, existsSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { download } from './download.mjs'

const VERSION = '2.9.0-0'

/**
 * For each platform, the name suffix of its micromamba download and the published SHA-256.
 * @type {Record<string, [name: string, sha256: string]>}
 */
const files = {
  'linux-x64': ['linux-64', '366cd9cd8be14df1ab8ed50352a82111082a36686b2d389fdb79a92c3fafb3e3'],
  'linux-arm64': ['linux-aarch64', '9f93b974adcb4d166996af969b6cd371287d1a3e52733704727884d9b74cb7a7'],
  'darwin-x64': ['osx-64', '1e71054bb3ac9a076e21f7ec48acfef536f9b3f1408f371a942784bf5ef83d8a'],
  'darwin-arm64': ['osx-arm64', 'ec2a072f028e1a7cf20f3e2e74d5a8127cf5a5f27636375b5359811565f4e5be'],
  'win32-x64': ['win-64', 'a6d804394b2418991c4e29562853eaace2f2ce9d9da661a98e74e02e8dbb44b0'],
}

/** Whether this Node runs on glibc. False with musl, and on other systems than Linux. */
export function hasGlibc() {
  const report = /** @type {{ header: { glibcVersionRuntime?: string } } | undefined} */ (process.report?.getReport())
  return Boolean(report?.header.glibcVersionRuntime)
}

/** The URL and checksum of micromamba for this system. Throws if conda-forge's programs do not run here. */
export function micromambaRelease() {
  if (process.platform === 'linux' && !hasGlibc())
    throw new Error('Its programs need glibc, and this system has musl, as Alpine does.')
  const [name, sha256] = files[`${process.platform}-${process.arch}`] ?? []
  if (!name || !sha256) throw new Error(`There are no programs for this system (${process.platform} ${process.arch}).`)
  const url = `https://github.com/mamba-org/micromamba-releases/releases/download/${VERSION}/micromamba-${name}`
  return { url, sha256 }
}

/**
 * Returns this machine's micromamba, or one in `folder`, which is downloaded the first time.
 * @type {(folder: string, release?: ReturnType<typeof micromambaRelease>) => Promise<string>}
 */
export async function ensureMicromamba(folder, { url, sha256 } = micromambaRelease()) {
  if (spawnSync('micromamba', ['--version']).status === 0) return 'micromamba'
  const file = join(folder, process.platform === 'win32' ? 'micromamba.exe' : 'micromamba')
  if (existsSync(file)) return file
  const program = await download(url).catch((error) => {
    throw new Error(`${error.message}\nCheck your connection and HTTPS_PROXY. A micromamba in PATH works too.`)
  })
  if (createHash('sha256').update(program).digest('hex') !== sha256)
    throw new Error(`The file from ${url} has the wrong checksum. Try again.`)
  writeFileSync(`${file}.new`, program)
  chmodSync(`${file}.new`, 0o755)
  renameSync(`${file}.new`, file)
  return file
}
