import { mkdirSync, mkdtempSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { findProgram, installInto } from '../../../lib/programs/install.mjs'

const folder = mkdtempSync(join(tmpdir(), 'quorum-programs-'))
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true, force: true })
})

it('does not use programs whose folder was moved, because they contain its path', () => {
  const [first, second] = [join(folder, 'clone'), join(folder, 'moved')]
  const place = join(first, 'postgresql-18.4')
  mkdirSync(place, { recursive: true })
  vi.stubEnv('QUORUM_PROGRAMS', first)
  expect(findProgram('postgresql')).toBeNull()
  writeFileSync(join(place, 'installed'), realpathSync(place))
  expect(findProgram('postgresql')).toContain(place)
  renameSync(first, second)
  vi.stubEnv('QUORUM_PROGRAMS', second)
  expect(findProgram('postgresql')).toBeNull()
})

it('says how to trust a certificate that micromamba rejects', async () => {
  const programs = fakePrograms({
    micromamba: '[ "$1" = --version ] || { echo "SSL certificate problem" >&2; exit 1; }',
  })
  vi.stubEnv('PATH', programs)
  vi.stubEnv('QUORUM_PROGRAMS', folder)

  await expect(installInto(join(folder, 'new'), 'postgresql')).rejects.toThrow(
    /SSL certificate problem.*MAMBA_SSL_VERIFY/s,
  )
})
