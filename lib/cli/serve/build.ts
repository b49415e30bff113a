import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { runTool, type Tool } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'
import { readPackageMetadata } from '#lib/cli/package/packed'
import { withLock } from '#lib/db/embedded/lock-file'
import { minuteMs } from '#lib/time/lengths'
import { actionSalt } from './action-keys.ts'
import { isBuilt, markBuildComplete } from './builds.ts'
import { hashOfFiles } from './file-hash.ts'
import { trimFonts } from './fonts.ts'

const GENERATED = join('lib', 'db', 'generated')
const BUILDS = join('.next', 'builds')
const TSCONFIG = join('.next', 'tsconfig.build.json')
const SOURCES = ['app', 'components', 'lib', 'prisma', 'public', 'proxy.ts', 'instrumentation.ts']
const CONFIGS = [
  'next.config.ts',
  'postcss.config.mjs',
  'tsconfig.json',
  'prisma.config.ts',
  'package.json',
  'package-lock.json',
]

/** Generates the Prisma client if the schema or Prisma has changed. */
export async function ensurePrismaClient(): Promise<void> {
  if (readPackageMetadata()) return
  await withBuildLock('generate', async () => {
    const hash = hashOfFiles(root, ['prisma/schema', 'prisma.config.ts', 'package-lock.json'])
    const stamp = join(root, GENERATED, '.stamp')
    if (stampFileMatchesHash(stamp, hash)) return
    await runToolOrThrow(['prisma', 'generate'], 'The Prisma client could not be made.')
    writeFileSync(stamp, hash)
  })
}

/** The folder for the build of the current sources, relative to the repository. It may not exist yet. */
export function currentBuildFolder(): string {
  return join(BUILDS, currentSourcesHash().slice(0, 16))
}

/** Builds the site if needed, and returns the build's folder, relative to the repository. Earlier builds are kept. */
export async function ensureBuild(): Promise<string> {
  const packed = readPackageMetadata()
  if (packed) return packed.build
  const build = currentBuildFolder()
  await withBuildLock('build', async () => {
    const hash = currentSourcesHash()
    copyExistingBuild(build, hash)
    if (isBuilt(join(root, build), hash)) return
    printStep('building for production (half a minute, or twice that on a slow machine)')
    rmSync(join(root, build), { recursive: true, force: true })
    await trimFonts()
    // Next edits the tsconfig to add each build's folder, so give it a temporary tsconfig that extends ours.
    mkdirSync(join(root, '.next'), { recursive: true })
    writeFileSync(join(root, TSCONFIG), JSON.stringify({ extends: '../tsconfig.json' }))
    try {
      await runToolOrThrow(['next', 'build'], 'The production build failed.', {
        QUORUM_BUILD: build,
        NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: actionSalt,
      })
      if (currentSourcesHash() !== hash)
        throw new Refusal('The sources changed during the build. Run the command again.')
      rmSync(join(root, build, 'cache'), { recursive: true, force: true })
      markBuildComplete(join(root, build), hash)
    } catch (error) {
      rmSync(join(root, build), { recursive: true, force: true })
      throw error
    }
  })
  return build
}

/** Copies a build of the same sources from `QUORUM_BUILDS`, which can name another clone's folder of builds. */
function copyExistingBuild(build: string, hash: string): void {
  const other = process.env.QUORUM_BUILDS && join(process.env.QUORUM_BUILDS, basename(build))
  if (other && isBuilt(other, hash) && !existsSync(join(root, build)))
    cpSync(other, join(root, build), { recursive: true, verbatimSymlinks: true, filter: isBuildOutput })
}

/** False for a running site's process markers and compile cache, which may change while the build is copied. */
export function isBuildOutput(path: string): boolean {
  return !/quorum-(?:users|compiled)$/.test(path)
}

function currentSourcesHash(): string {
  return hashOfFiles(root, [...SOURCES, ...CONFIGS], [GENERATED])
}

function stampFileMatchesHash(stamp: string, hash: string): boolean {
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === hash
}

/** Prevents parallel builds in one clone. Takes over the lock of a killed process. */
async function withBuildLock(name: string, work: () => Promise<void>): Promise<void> {
  mkdirSync(join(root, '.data'), { recursive: true })
  await withLock(join(root, '.data', `${name}.lock`), work, 10 * minuteMs)
}

async function runToolOrThrow(
  [tool, ...args]: [Tool, ...string[]],
  failureMessage: string,
  more: Record<string, string> = {},
): Promise<void> {
  const env = { ...more, NODE_ENV: 'production' as const }
  const { code, output } = await runTool(tool, args, { env })
  if (code !== 0) throw new Refusal(`${output.trim()}\n\n${failureMessage}`)
}
