import { spawnSync } from 'node:child_process'
import { existsSync, globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { largestBody } from '#lib/http/handler/body-limit'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { hasProgram, needs } from '#tests/support/runner/needs'

const folder = resolve('lib/cli/deploy')
const units = globSync('*.{service,timer}', { cwd: folder }).map((name) => resolve(folder, name))

/** What systemd says about these units. It only warns about unknown settings, and ignores them. */
function verify(files: string[], env = process.env): { warnings: string; status: number | null } {
  // Without this option, it also reports on the machine's own units.
  const args = ['verify', '--recursive-errors=no', ...files]
  const { stderr, status } = spawnSync('systemd-analyze', args, { encoding: 'utf8', env })

  return { warnings: stderr, status }
}

describe('systemd', needs('systemd-analyze', hasProgram('systemd-analyze')), () => {
  const faultyUnit = '[Service]\nExecStart=/bin/true\nUnknownSetting=yes\n'

  it('accepts the example units without warnings', () => {
    expect(verify(units)).toEqual({ warnings: '', status: 0 })
  })

  it('accepts them on a machine where another unit has a warning', () => {
    const others = fakePrograms({})
    writeFileSync(join(others, 'other.service'), faultyUnit)
    mkdirSync(join(others, 'network-online.target.wants'))
    symlinkSync('../other.service', join(others, 'network-online.target.wants', 'other.service'))

    // The colon keeps the system's own folders.
    expect(verify(units, { ...process.env, SYSTEMD_UNIT_PATH: `${others}:` })).toEqual({ warnings: '', status: 0 })
  })

  it('warns about a unit that it is asked to check', () => {
    const file = join(fakePrograms({}), 'faulty.service')
    writeFileSync(file, faultyUnit)

    expect(verify([file]).warnings).toContain('UnknownSetting')
  })
})

it.each([
  ['Caddyfile', /max_size (\d+)MB/, 1_000_000],
  ['nginx.conf', /client_max_body_size (\d+)m/, 1_048_576],
])('%s lets the largest body through', (file, pattern, unit) => {
  const [, size] = pattern.exec(readFileSync(resolve(folder, file), 'utf8')) ?? []
  expect(Number(size) * unit).toBeGreaterThanOrEqual(largestBody)
})

it('nginx logs no addresses, since many are secret links', () => {
  const blocks = readFileSync(resolve(folder, 'nginx.conf'), 'utf8').match(/^server \{.*?^\}/gms) ?? []

  expect(blocks.map((block) => /^ {4}access_log off;$/m.test(block))).toEqual([true, true])
  expect(blocks.map((block) => /^ {4}error_log \/dev\/null emerg;$/m.test(block))).toEqual([true, true])
})

it('the units run existing commands, and the timer has a service', () => {
  const runs = units.flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/^Exec\w+=(.*)$/gm)].map(([, run]) => run),
  )
  expect(runs).toHaveLength(3)
  for (const run of runs) {
    const [, file, command] = /^\/usr\/bin\/env node (\S+) (\w+)$/.exec(run ?? '') ?? []
    expect([existsSync(file ?? ''), existsSync(`lib/cli/${command}.ts`)], run).toEqual([true, true])
  }
  for (const timer of units.filter((file) => file.endsWith('.timer')))
    expect(units).toContain(timer.replace(/timer$/, 'service'))
})

it('fly.toml names its Dockerfile, so that `fly launch` does not scan the clone', () => {
  const [, file = ''] = /^\[build\]\n +dockerfile = "(.+)"$/m.exec(readFileSync('fly.toml', 'utf8')) ?? []
  expect(existsSync(file)).toBe(true)
})

it('the image has the license', () => {
  expect(
    readFileSync('Dockerfile', 'utf8')
      .split(/^FROM /m)
      .at(-1),
  ).toMatch(/^COPY LICENSE \/app\/$/m)
  expect(readFileSync('.dockerignore', 'utf8')).toMatch(/^!LICENSE$/m)
})

it('advises no plain reload, which systemd refuses for a stopped unit', () => {
  const files = globSync(['README.md', 'docs/**/*.md', 'lib/cli/**/*.*'])
  expect(files.filter((file) => /systemctl\s+reload\s/.test(readFileSync(file, 'utf8')))).toEqual([])
})
