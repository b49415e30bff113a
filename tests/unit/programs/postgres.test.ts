import { delimiter, dirname } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { findBinaries } from '#lib/db/embedded/binaries'
import { fakePrograms, offlineMicromamba } from '#tests/support/runner/fake-programs'
import { needs } from '#tests/support/runner/needs'
import { pretendSystem } from '#tests/unit/support/pretend-system'

// Which PostgreSQL is used on a machine that cannot download ours.

const server = (version: string) => fakePrograms({ initdb: '', postgres: `echo 'postgres (PostgreSQL) ${version}'` })
const chosen = async (major: number | undefined, folders: string[]) =>
  dirname((await findBinaries(major, folders)).postgres)

beforeEach(() => {
  vi.stubEnv('PATH', fakePrograms({ micromamba: offlineMicromamba }))
  vi.stubEnv('QUORUM_PROGRAMS', fakePrograms({}))
  const output = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  return () => output.mockRestore()
})

afterEach(() => vi.unstubAllEnvs())

it('takes the newest working server in PATH or the usual folders', async () => {
  const [inPath, debian] = [server('14.9 (Homebrew)'), server('15.18 (Debian 15.18-0+deb12u1)')]
  const useless = [fakePrograms({ initdb: '' }), fakePrograms({ initdb: '', postgres: 'exit 127' })]
  vi.stubEnv('PATH', [process.env.PATH, ...useless, inPath].join(delimiter))
  expect(await chosen(undefined, [])).toBe(inPath)
  expect(await chosen(undefined, [debian])).toBe(debian)
})

it('keeps an existing database on its major version, and downloads nothing for it', async () => {
  const [older, newer] = [server('15.2'), server('17.1')]
  expect(await chosen(15, [newer, older])).toBe(older)
  await expect(chosen(16, [newer, older])).rejects.toThrow(/^This site's database was created by PostgreSQL 16/)
  expect(process.stdout.write).not.toHaveBeenCalled()
})

it('says in one message why the download failed and what to install', async () => {
  await expect(chosen(undefined, [server('12.22')])).rejects.toThrow(
    /Download error.*\n\n.*install PostgreSQL 13 or newer \(apt install postgresql.*DATABASE_URL/,
  )
})

it("passes npm's proxy to micromamba", async () => {
  for (const name of ['https_proxy', 'HTTPS_PROXY']) vi.stubEnv(name, undefined)
  vi.stubEnv('npm_config_https_proxy', 'http://127.0.0.1:3128')
  await expect(chosen(undefined, [])).rejects.toThrow('(proxy: http://127.0.0.1:3128)')
})

it('says that our programs do not run on musl', needs('Linux', process.platform === 'linux'), async () => {
  vi.spyOn(process.report, 'getReport').mockReturnValueOnce({ header: {} })
  await expect(chosen(undefined, [])).rejects.toThrow(/has musl.*\n\n.*apk add postgresql/)
})

it('names the Visual C++ runtime on Windows if micromamba ends without a message, and no Unix package', async () => {
  pretendSystem({ platform: 'win32' })
  vi.stubEnv('PATH', fakePrograms({ micromamba: '[ "$1" = --version ] || exit 53' }))

  const failure = await chosen(undefined, []).catch((error: Error) => error.message)

  expect(failure).toMatch(/code 53.*Visual C\+\+ runtime.*vc_redist\.x64\.exe/s)
  expect(failure).not.toMatch(/\b(?:apt|brew|apk) /)
})
