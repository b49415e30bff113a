import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { runChildProgram } from '#lib/cli/command/run'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { serveLocally } from '#tests/unit/cli/serve-locally'
import { optionsToPretend } from '#tests/unit/support/pretend-system'

// @not-in-check because it runs npm several times.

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

type System = Parameters<typeof optionsToPretend>[0]

/** A clone whose lockfile has a package for each of three systems. Its npm installs the one for the Node that runs it. */
function cloneWithNativePackages(): string {
  const root = fakePrograms({})
  const packages = Object.fromEntries(
    ['darwin-x64', 'darwin-arm64', 'win32-x64'].map((system) => {
      const [os, cpu] = system.split('-')
      return [`node_modules/${system}`, { version: '1.0.0', optional: true, os: [os], cpu: [cpu] }]
    }),
  )
  writeFileSync(join(root, 'package.json'), '{}')
  writeFileSync(join(root, 'package-lock.json'), JSON.stringify({ packages }))
  writeFileSync(
    join(root, 'npm-cli.js'),
    `if (process.argv[2] === 'config') process.exit()
    const fs = require('fs')
    const system = process.platform + '-' + process.arch
    fs.mkdirSync('node_modules', { recursive: true })
    const packages = { ['node_modules/' + system]: { version: '1.0.0' } }
    fs.writeFileSync('node_modules/.package-lock.json', JSON.stringify({ packages }))
    fs.appendFileSync('installed-for', system + ' ')`,
  )
  return root
}

/** Runs the installation on a system, and returns the systems for which npm has installed so far. */
async function installOn(system: System, root: string, node = process.execPath): Promise<string[]> {
  const script = `import { ensureDependencies } from '${bootstrap}/install.mjs'
    await ensureDependencies('${root}', '${node}')`
  const env = { npm_execpath: join(root, 'npm-cli.js'), NODE_OPTIONS: optionsToPretend(system).join(' ') }
  await runChildProgram(process.execPath, ['--input-type=module', '-e', script], { env })

  return readFileSync(join(root, 'installed-for'), 'utf8').trim().split(' ')
}

it('installs again for another system or processor, and only then', async () => {
  const root = cloneWithNativePackages()

  await installOn({ platform: 'win32' }, root)
  await installOn({ platform: 'darwin' }, root)
  await installOn({ platform: 'darwin' }, root)

  expect(await installOn({ platform: 'darwin', arch: 'arm64' }, root)).toEqual([
    'win32-x64',
    'darwin-x64',
    'darwin-arm64',
  ])
})

it('keeps the packages of our own Node, if only the machine’s Node is for another processor', async () => {
  const root = cloneWithNativePackages()
  const asIntel = optionsToPretend({ platform: 'darwin' }).join(' ')
  const ours = join(fakePrograms({ node: `NODE_OPTIONS="${asIntel}" exec '${process.execPath}' "$@"` }), 'node')

  await installOn({ platform: 'darwin' }, root, ours)

  expect(await installOn({ platform: 'darwin', arch: 'arm64' }, root, ours)).toEqual(['darwin-x64'])
})
