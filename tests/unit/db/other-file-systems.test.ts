import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

/** Runs a script in which `patch` has replaced functions of `fs`, and returns its output. */
function runWith(patch: string, script: string): string {
  const start = `import fs from 'node:fs/promises'; import { syncBuiltinESMExports } from 'node:module'; ${patch}; syncBuiltinESMExports();`
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', start + script], {
    encoding: 'utf8',
    timeout: 30_000,
  })
  return (stdout || stderr).trim()
}

it('locks a folder on a disk without hard links', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-lock-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const script = `const { withLock } = await import('./lib/db/embedded/lock-file.ts')
    const steps = []
    const work = async () => { steps.push('in'); await fs.readdir('.'); steps.push('out') }
    await Promise.all([1, 2].map(() => withLock(${JSON.stringify(join(folder, 'lock'))}, work)))
    console.log(steps.join())`
  expect(runWith(`fs.link = async () => { throw { code: 'EPERM' } }`, script)).toBe('in,out,in,out')
})

it('counts free space in fragments, where blocks are larger', () => {
  const patch = 'fs.statfs = async () => ({ blocks: 9, bavail: 2, bsize: 1048576, frsize: 4096 })'
  const script = `const { measureDiskSpace } = await import('./lib/db/disk-space.ts')
    console.log(String((await measureDiskSpace('.')).free))`
  expect(runWith(patch, script)).toBe('8192')
})
