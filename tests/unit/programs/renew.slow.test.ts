import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { findProgram, installFolderOf, installInto } from '../../../lib/programs/install.mjs'
import { renewPrograms } from '../../../lib/programs/renew.mjs'

/** Offers the Node in NEWEST, as a script that prints its version. With FAILS, that step fails. */
const micromamba = `#!/bin/sh
case "$*" in
  --version) exit 0 ;;
  *--dry-run*)
    [ "$FAILS" = search ] && echo 'Could not resolve host' >&2 && exit 1
    echo '{"actions":{"LINK":[{"name":"icu","version":"78.3"},{"name":"nodejs","version":"'$NEWEST'"}]}}' ;;
  *'nodejs>=26.0,<27')
    mkdir -p "$5/bin"
    [ "$FAILS" = download ] && echo 'Download error' >&2 && exit 1
    printf '#!/bin/sh\\necho v%s\\n' $NEWEST > "$5/bin/node" && chmod +x "$5/bin/node"
    [ "$FAILS" = program ] && chmod -x "$5/bin/node"
    exit 0 ;;
  *) exit 1 ;;
esac`

let folder: string
const versionAt = (node: string | null) => execFileSync(node ?? '', { encoding: 'utf8' }).trim()
const installed = () => readdirSync(join(folder, 'programs'))

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-renew-'))
  mkdirSync(join(folder, 'programs'))
  writeFileSync(join(folder, 'micromamba'), micromamba, { mode: 0o755 })

  vi.stubEnv('PATH', folder + delimiter + process.env.PATH)
  vi.stubEnv('QUORUM_PROGRAMS', join(folder, 'programs'))
  vi.stubEnv('NEWEST', '26.0.0')
  vi.spyOn(process.stdout, 'write').mockReturnValue(true)

  await installInto(installFolderOf('nodejs'), 'nodejs')
})

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

it('renews what it installed, and every path that was in use leads to the newest version', async () => {
  const paths = []

  for (const newest of ['26.17.1', '26.100.0']) {
    paths.push(realpathSync(findProgram('nodejs') ?? ''))
    vi.stubEnv('NEWEST', newest)

    expect(await renewPrograms()).toEqual(['nodejs'])
  }

  expect([findProgram('nodejs'), ...paths].map(versionAt)).toEqual(['v26.100.0', 'v26.100.0', 'v26.100.0'])
  expect(findProgram('postgresql')).toBeNull()
})

it.each(['26.0.0', '25.9.0'])('changes nothing if the newest version is %s', async (newest) => {
  vi.stubEnv('NEWEST', newest)

  expect(await renewPrograms()).toEqual([])
  expect(installed()).toEqual(['nodejs-26.0'])
})

it.each([
  ['search', 'Could not resolve host'],
  ['download', 'Download error'],
  ['program', 'does not run here'],
])('keeps the old version if the %s fails, and says why', async (step, cause) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  vi.stubEnv('NEWEST', '26.17.0')
  vi.stubEnv('FAILS', step)

  expect(await renewPrograms()).toEqual([])
  expect(versionAt(findProgram('nodejs'))).toBe('v26.0.0')
  expect(installed()).toEqual(['nodejs-26.0'])
  expect(warn.mock.calls.join()).toMatch(new RegExp(`${cause}.*keeps version 26.0.0`, 's'))
})
