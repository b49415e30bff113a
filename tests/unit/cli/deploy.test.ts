import { spawnSync } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { largestBody } from '#lib/http/handler/body-limit'
import { hasProgram, needs } from '#tests/support/needs'

const folder = resolve('lib/cli/deploy')
const units = globSync('*.{service,timer}', { cwd: folder }).map((name) => resolve(folder, name))

it('Caddy accepts the example configuration', needs('Caddy', hasProgram('caddy', 'version')), () => {
  const file = resolve(folder, 'Caddyfile')
  const checked = spawnSync('caddy', ['validate', '--adapter', 'caddyfile', '--config', file], { encoding: 'utf8' })
  expect(checked.status, checked.stderr).toBe(0)
})

it(
  'systemd accepts the example units without warnings',
  needs('systemd-analyze', hasProgram('systemd-analyze')),
  () => {
    const checked = spawnSync('systemd-analyze', ['verify', ...units], { encoding: 'utf8' })
    // It only warns about unknown settings and ignores them.
    expect([checked.stderr, checked.status]).toEqual(['', 0])
  },
)

it.each([
  ['Caddyfile', /max_size (\d+)MB/, 1_000_000],
  ['nginx.conf', /client_max_body_size (\d+)m/, 1_048_576],
])('%s lets the largest body through', (file, pattern, unit) => {
  const [, size] = pattern.exec(readFileSync(resolve(folder, file), 'utf8')) ?? []
  expect(Number(size) * unit).toBeGreaterThanOrEqual(largestBody)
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
