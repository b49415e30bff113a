import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { hashOfFiles } from '#lib/cli/serve/file-hash'

let base: string

beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), 'quorum-stamp-'))
  onTestFinished(() => rmSync(base, { recursive: true }))
  mkdirSync(join(base, 'app', 'made'), { recursive: true })
  writeFileSync(join(base, 'app', 'page.tsx'), 'one')
  writeFileSync(join(base, 'app', 'made', 'client.ts'), 'made')
})

const hash = () => hashOfFiles(base, ['app', 'proxy.ts'], ['app/made'])

it('depends on content, not on time', () => {
  const before = hash()
  utimesSync(join(base, 'app', 'page.tsx'), 0, 0)
  expect(hash()).toBe(before)
  writeFileSync(join(base, 'app', 'page.tsx'), 'two')
  expect(hash()).not.toBe(before)
})

it('changes when a file is added, deleted or renamed', () => {
  const before = hash()
  writeFileSync(join(base, 'proxy.ts'), '')
  const withProxy = hash()
  expect(withProxy).not.toBe(before)
  rmSync(join(base, 'proxy.ts'))
  expect(hash()).toBe(before)
  rmSync(join(base, 'app', 'page.tsx'))
  writeFileSync(join(base, 'app', 'other.tsx'), 'one')
  expect(hash()).not.toBe(before)
})

it('ignores excluded files', () => {
  const before = hash()
  writeFileSync(join(base, 'app', 'made', 'client.ts'), 'made anew')
  expect(hash()).toBe(before)
})

it('ignores the files that the Finder leaves in folders', () => {
  const before = hash()
  writeFileSync(join(base, 'app', '.DS_Store'), 'view options')
  expect(hash()).toBe(before)
})
