import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { uncommittedFiles } from '#tests/commands/testing/uncommitted'
import { hasProgram, needs } from '#tests/support/runner/needs'

let clone: string

const git = (...args: string[]) => execFileSync('git', args, { cwd: clone, stdio: 'ignore' })

function write(path: string, text = path): void {
  mkdirSync(dirname(join(clone, path)), { recursive: true })
  writeFileSync(join(clone, path), text)
}

describe('the uncommitted files', needs('git', hasProgram('git')), () => {
  beforeEach(() => {
    // In a git hook, these point to the real repository.
    for (const name of Object.keys(process.env)) if (name.startsWith('GIT_')) vi.stubEnv(name, undefined)
    vi.stubEnv('GIT_CONFIG_GLOBAL', '/dev/null')

    clone = mkdtempSync(join(tmpdir(), 'quorum-uncommitted-'))
    for (const path of ['edited.ts', 'staged.ts', 'deleted.ts', 'old.ts', 'copy/same.ts']) write(path)
    write('.gitignore', 'ignored.ts')

    git('init')
    git('add', '.')
    git('-c', 'user.name=Ana', '-c', 'user.email=ana@example.org', 'commit', '-m', 'Begin')
  })

  afterEach(() => {
    vi.unstubAllEnvs()
    rmSync(clone, { recursive: true })
  })

  it('are none after a commit', () => expect(uncommittedFiles(clone)).toEqual([]))

  it('are the edited, staged, deleted, renamed and new ones, whatever their names', () => {
    for (const path of ['edited.ts', 'staged.ts', 'ignored.ts', 'app/[slug]/café "2".ts']) write(path, 'new')
    git('add', 'staged.ts')
    git('mv', 'old.ts', 'renamed.ts')
    rmSync(join(clone, 'deleted.ts'))

    expect(uncommittedFiles(clone).toSorted()).toEqual([
      'app/[slug]/café "2".ts',
      'deleted.ts',
      'edited.ts',
      'old.ts',
      'renamed.ts',
      'staged.ts',
    ])
  })

  it('are none in a copy without git that lies inside a repository', () => {
    write('copy/new.ts')

    expect(uncommittedFiles(join(clone, 'copy'))).toEqual([])
  })

  it('are none if git is not installed', () => {
    write('new.ts')
    vi.stubEnv('PATH', clone)

    expect(uncommittedFiles(clone)).toEqual([])
  })
})
