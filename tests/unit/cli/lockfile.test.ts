import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { nodeMajor } from '../../../lib/programs/install.mjs'

const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'))
const versionOf = (name: string): string => packages[`node_modules/${name}`].version

it('has one version of Prisma, and the schema engine of that version', () => {
  const ours = Object.keys(packages[''].devDependencies).filter((name) => name.startsWith('@prisma/'))
  expect(ours).toContain('@prisma/client')
  for (const name of ours)
    expect(versionOf(name), name).toBe(versionOf(name.endsWith('-wasm') ? '@prisma/engines-version' : 'prisma'))
})

// A second sharp would be packed without its programs.
it('has one sharp, with programs of its version', () => {
  expect(Object.keys(packages).filter((path) => path.endsWith('/sharp'))).toEqual(['node_modules/sharp'])
  expect(new Set(Object.values(packages[''].optionalDependencies))).toEqual(new Set([versionOf('sharp')]))
})

it('has no `dependencies`: add a package with npm install --save-dev', () => {
  expect(packages[''].dependencies).toBeUndefined()
})

it('asks for exact versions', () => {
  const wanted = Object.entries<string>({ ...packages[''].devDependencies, ...packages[''].optionalDependencies })
  expect(wanted.filter(([name, version]) => version !== versionOf(name))).toEqual([])
})

// With `hasInstallScript`, a plain `npm ci` runs the package's script. Prisma's stops the installation on Node 18.
it.each(['resolved', 'hasInstallScript'])('has no "%s": delete these lines from package-lock.json', (field) => {
  expect(Object.keys(packages).filter((path) => field in packages[path])).toEqual([])
})

it('has a checksum for every package, also those for other systems', () => {
  const downloaded = Object.keys(packages).filter((path) => path !== '' && !packages[path].inBundle)
  expect(downloaded.filter((path) => !packages[path].integrity)).toEqual([])
})

it('names the Node of the site in .nvmrc', () => {
  expect(readFileSync('.nvmrc', 'utf8')).toBe(`${nodeMajor}\n`)
})
