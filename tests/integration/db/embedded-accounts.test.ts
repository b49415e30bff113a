import { spawnSync } from 'node:child_process'
import { chmod, chown, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, delimiter, join } from 'node:path'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { findBinaries } from '#lib/db/embedded/binaries'
import { copyPostgresBinaries } from '#lib/db/embedded/copy-binaries'
import { chooseLaunchConfig } from '#lib/db/embedded/postgres-launch-config'
import { canEnterFolder } from '#lib/db/embedded/postgres-os-user'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { runEmbedded } from '#tests/integration/db/run-embedded'
import { rowsOf } from '#tests/support/database/rows'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { needs } from '#tests/support/runner/needs'
import { findProgram } from '../../../lib/programs/install.mjs'
import { isProcessAlive } from '../../../lib/programs/processes.mjs'

const isRoot = process.getuid?.() === 0
const nobody = { uid: 65534, gid: 65534 }
const namespaces =
  isRoot && spawnSync('unshare', ['--user', '--map-user=1000', '--map-group=1000', 'true']).status === 0
const open = canEnterFolder(import.meta.dirname, nobody)

/** Creates a folder with these permissions, optionally for another account. */
async function makeFolder(mode: number, owner?: typeof nobody): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-account-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  if (owner) await chown(folder, owner.uid, owner.gid)
  await chmod(folder, mode)
  return folder
}

async function startAndStop(folder: string): Promise<void> {
  const database = await startEmbeddedPostgres(folder)
  await database.stop()
  expect(isProcessAlive(database.pid)).toBe(false)
}

const stopped = (pid: number | undefined) => pid !== undefined && !isProcessAlive(pid)

afterEach(() => vi.unstubAllEnvs())

const binaries = await findBinaries()
const refuseNamespaces = () => vi.stubEnv('PATH', fakePrograms({ unshare: 'exit 1' }) + delimiter + process.env.PATH)

describe('as root', needs('root', isRoot), () => {
  it(
    'runs as another account if that can reach the folder',
    needs('a folder that other accounts can reach', open),
    async () => {
      const folder = await makeFolder(0o755)
      expect((await chooseLaunchConfig(folder)).runAs?.uid).toBeGreaterThan(0)
      await startAndStop(folder)
    },
  )

  // The databases of embedded.test.ts run so: their folder is such a one.
  it('runs in place if only root can enter the folder', needs('user namespaces', namespaces), async () => {
    const folder = await makeFolder(0o700)
    const { prefix, home } = await chooseLaunchConfig(folder)
    expect([prefix[0], home]).toEqual(['unshare', folder])
  })

  it(
    'runs without user namespaces if only root can reach the programs and the data',
    needs('the PostgreSQL that Quorum installs', binaries.postgres === findProgram('postgresql')),
    async () => {
      const folder = await makeFolder(0o700)
      const programs = join(folder, basename(join(binaries.postgres, '..', '..')))
      await copyPostgresBinaries(binaries, programs)
      await writeFile(join(programs, 'installed'), programs)
      // The paths inside the programs must lead into the closed folder, as after an installation there.
      expect((await readFile(join(programs, 'bin', 'postgres'))).includes(`${programs}/share/zoneinfo\0`)).toBe(true)
      vi.stubEnv('QUORUM_PROGRAMS', folder)
      refuseNamespaces()

      const copies = await makeFolder(0o755)
      const first = await startEmbeddedPostgres(folder, { copies })
      onTestFinished(() => first.stop())
      await rowsOf(first.url, 'CREATE EXTENSION pg_trgm')
      await first.stop()
      const second = await startEmbeddedPostgres(folder, { copies })
      onTestFinished(() => second.stop())
      const needsFiles = `SELECT similarity('чай', 'ЧАЙ'), to_tsvector('english', 'the topics') AS words,
      (timestamptz '2030-01-01 00:00Z' AT TIME ZONE 'Asia/Tokyo')::time AS tokyo`
      expect(await rowsOf(second.url, needsFiles)).toEqual([{ similarity: 1, words: "'topic':2", tokyo: '09:00:00' }])
      expect((await stat(join(folder, 'postgres', 'PG_VERSION'))).uid).toBeGreaterThan(0)
      expect((await stat(folder)).mode & 0o777).toBe(0o700)
    },
  )

  // Docker does not grant SYS_PTRACE, so root cannot look into the processes of other accounts.
  const withoutPtrace = ['--bounding-set', '-sys_ptrace']
  it(
    'joins its running database with the rights of a container',
    needs('setpriv, and the right to use it', spawnSync('setpriv', [...withoutPtrace, 'true']).status === 0),
    async () => {
      refuseNamespaces()
      const folder = await makeFolder(0o700)
      const database = await startEmbeddedPostgres(folder)
      onTestFinished(() => database.stop())
      const second = [process.execPath, 'tests/integration/db/embedded-child.ts', folder, 'stop']
      const { stdout } = spawnSync('setpriv', [...withoutPtrace, ...second], { encoding: 'utf8' })
      expect(JSON.parse(stdout)).toEqual({ pid: database.pid, reused: true })
    },
  )
})

describe('as a normal user', needs('root, and a folder that other accounts can reach', isRoot && open), () => {
  it('runs as that account', async () => {
    const folder = await makeFolder(0o700, nobody)
    expect(stopped((await runEmbedded(folder, 'stop', nobody)).pid)).toBe(true)
  })

  it('explains in one line that a folder belongs to another account', async () => {
    const folder = await makeFolder(0o755)
    const { name, message } = await runEmbedded(folder, 'stop', nobody)
    expect(name).toBe('EmbeddedError')
    expect(message).toMatch(/^\S+ belongs to another account: .*$/)
  })
})
