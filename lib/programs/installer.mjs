// Finds or downloads micromamba, which installs conda-forge's packages. It is one file without dependencies.
import { execFile, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { download, withCertificateAdvice } from './download.mjs'

/** @typedef {{ url: string, member: string }} CondaPackage A .tar.bz2, and the program's path in it. */
/** @typedef {{ condaPackage?: CondaPackage, url: string, sha256: string }} Release */

const VERSION = '2.9.0-0'

/** A minimal Debian or Ubuntu has no `bzip2` for tar to call, but this part of apt reads the format. */
const APT_HELPER = '/usr/lib/apt/apt-helper'

/**
 * For each platform, its name on conda-forge and the program's published SHA-256. The release on GitHub is a copy of
 * the program in conda-forge's package, so one checksum fits both.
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

/** Such a machine gets the programs for x64, which Windows 11 emulates. */
export const isWindowsOnArm = () => process.platform === 'win32' && process.arch === 'arm64'

/**
 * The addresses and checksum of micromamba for this system. Throws if conda-forge's programs do not run here.
 * @type {() => Release}
 */
export function micromambaRelease() {
  if (process.platform === 'linux' && !hasGlibc())
    throw new Error('Its programs need glibc, and this system has musl, as Alpine does.')
  const system = isWindowsOnArm() ? 'win32-x64' : `${process.platform}-${process.arch}`
  const [name, sha256] = files[system] ?? []
  if (!name || !sha256) throw new Error(`There are no programs for this system (${process.platform} ${process.arch}).`)

  const condaPackage = {
    url: `https://conda.anaconda.org/conda-forge/${name}/micromamba-${VERSION}.tar.bz2`,
    member: process.platform === 'win32' ? 'Library/bin/micromamba.exe' : 'bin/micromamba',
  }
  const url = `https://github.com/mamba-org/micromamba-releases/releases/download/${VERSION}/micromamba-${name}`
  return { condaPackage, url, sha256 }
}

/**
 * Returns this machine's micromamba, or one in `folder`, which is downloaded the first time.
 * @type {(folder: string, release?: Release) => Promise<string>}
 */
export async function ensureMicromamba(folder, release = micromambaRelease()) {
  if (spawnSync('micromamba', ['--version']).status === 0) return 'micromamba'
  const file = join(folder, process.platform === 'win32' ? 'micromamba.exe' : 'micromamba')
  if (existsSync(file)) return file

  writeFileSync(`${file}.new`, await downloadProgram(folder, release))
  chmodSync(`${file}.new`, 0o755)
  renameSync(`${file}.new`, file)
  return file
}

/**
 * Tries conda-forge first, which the installation needs anyway. The file on GitHub needs no unpacking.
 * @type {(folder: string, release: Release) => Promise<Buffer>}
 */
async function downloadProgram(folder, { condaPackage, url, sha256 }) {
  const sources = [{ url, get: () => download(url) }]
  if (condaPackage) sources.unshift({ url: condaPackage.url, get: () => downloadAndUnpack(folder, condaPackage) })

  const failures = []
  for (const source of sources) {
    try {
      const program = await source.get()
      if (createHash('sha256').update(program).digest('hex') === sha256) return program
      failures.push(`The file from ${source.url} has the wrong checksum. Try again.`)
    } catch (error) {
      failures.push(/** @type {Error} */ (error).message)
    }
  }

  const reasons = withCertificateAdvice(failures.join('\n'))
  throw new Error(`${reasons}\nCheck your connection and HTTPS_PROXY. A micromamba in PATH works too.`)
}

/** @type {(folder: string, condaPackage: CondaPackage) => Promise<Buffer>} */
async function downloadAndUnpack(folder, { url, member }) {
  const archive = await download(url)
  const scratch = mkdtempSync(join(folder, 'unpack-'))
  try {
    return await readMember(archive, member, scratch)
  } catch (error) {
    const [reason] = /** @type {Error} */ (error).message.split('\n')
    throw new Error(`${url} could not be unpacked, which needs tar and bzip2: ${reason}`)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

/**
 * Reads one file of a .tar.bz2. tar prints it and writes nothing, since the archive is not checked yet.
 * @type {(archive: Buffer, member: string, scratch: string) => Promise<Buffer>}
 */
async function readMember(archive, member, scratch) {
  /** @type {(program: string, ...args: string[]) => Promise<Buffer>} */
  const outputOf = async (program, ...args) =>
    (await promisify(execFile)(program, args, { cwd: scratch, encoding: 'buffer', maxBuffer: 2 ** 27 })).stdout

  writeFileSync(join(scratch, 'package.tar.bz2'), archive)
  try {
    return await outputOf('tar', '-xjOf', 'package.tar.bz2', member)
  } catch (error) {
    if (!existsSync(APT_HELPER)) throw error
  }

  writeFileSync(join(scratch, 'package.tar'), await outputOf(APT_HELPER, 'cat-file', 'package.tar.bz2'))
  return outputOf('tar', '-xOf', 'package.tar', member)
}
