import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { copyManual } from '#lib/cli/serve/copy-manual'

it('replaces the manual of a site that is already unpacked', () => {
  const folder = mkdtempSync(join(tmpdir(), 'manual-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))

  for (const name of ['old', 'new']) {
    mkdirSync(join(folder, name, 'docs'), { recursive: true })
    writeFileSync(join(folder, name, 'docs', `${name}.md`), name)
    copyManual(join(folder, name), join(folder, 'site'))

    expect(readdirSync(join(folder, 'site', 'docs'))).toEqual([`${name}.md`])
  }
})
