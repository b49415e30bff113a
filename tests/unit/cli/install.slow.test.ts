import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { runChildProgram } from '#lib/cli/command/run'
import { serveLocally } from '#tests/support/serve-locally'

// @not-in-check because it takes about ten seconds or more.

const bootstrap = new URL('../../../lib/cli/bootstrap', import.meta.url).href

it('asks for a package at its usual address first, and for its versions only if it is elsewhere', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-install-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const manifest = { name: '@example/abacus', version: '1.2.0' }
  mkdirSync(join(folder, 'package'))
  writeFileSync(join(folder, 'package', 'package.json'), JSON.stringify(manifest))
  await runChildProgram('tar', ['-czf', join(folder, 'abacus.tgz'), '-C', folder, 'package'])
  const packed = readFileSync(join(folder, 'abacus.tgz'))
  const integrity = `sha512-${createHash('sha512').update(packed).digest('base64')}`

  const asked: string[] = []
  const url = await serveLocally((request, response) => {
    const path = decodeURIComponent(request.url ?? '')
    asked.push(path)
    const dist = { tarball: `${url}/files/abacus.tgz`, integrity }
    const listed = JSON.stringify({ name: manifest.name, versions: { '1.2.0': { ...manifest, dist } } })
    const body = { '/files/abacus.tgz': packed, '/@example/abacus': listed }[path]
    response.writeHead(body ? 200 : 404).end(body)
  })

  const root = join(folder, 'site')
  mkdirSync(root)
  const own = { name: 'site', version: '1.0.0', dependencies: { '@example/abacus': '1.2.0' } }
  const packages = { '': own, 'node_modules/@example/abacus': { version: '1.2.0', integrity } }
  writeFileSync(join(root, 'package.json'), JSON.stringify(own))
  writeFileSync(
    join(root, 'package-lock.json'),
    JSON.stringify({ ...own, lockfileVersion: 3, requires: true, packages }),
  )

  const script = `import { ensureDependencies } from '${bootstrap}/install.mjs'
    import { npm } from '${bootstrap}/npm.mjs'
    await ensureDependencies('${root}', process.execPath)
    console.log((await npm(process.execPath, '${root}', ['--version'])).output)`
  const env = { npm_config_registry: url, npm_config_cache: join(folder, 'cache'), npm_config_loglevel: 'silent' }
  const { code, output } = await runChildProgram(process.execPath, ['--input-type=module', '-e', script], { env })
  expect(code, output).toBe(0)
  expect(readFileSync(join(root, 'node_modules/@example/abacus/package.json'), 'utf8')).toBe(JSON.stringify(manifest))
  // npm 12 does not read the copy of the lockfile that has the addresses.
  const usual = Number(/^(\d+)\.\d+\.\d+$/m.exec(output)?.[1]) >= 12 ? [] : ['/@example/abacus/-/abacus-1.2.0.tgz']
  expect(asked).toEqual([...usual, '/@example/abacus', '/files/abacus.tgz'])
  expect(readdirSync(root).sort()).toEqual(['.data', 'node_modules', 'package-lock.json', 'package.json'])
})
