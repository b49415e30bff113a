import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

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
