import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { withInstallLock } from '../../../lib/programs/lock.mjs'

it.each([
  ['silently for its own installation', process.pid, '', 0],
  ["silently for its bootstrap's installation", process.ppid, String(process.ppid), 0],
  ['for another command, and says so', process.ppid, '', 1],
])('waits %s', async (_, holder, keeper, lines) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-lock-'))
  const output = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  vi.stubEnv('QUORUM_KEEPER', keeper)
  onTestFinished(() => {
    output.mockRestore()
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  const file = join(folder, 'install.lock')
  writeFileSync(file, String(holder))
  // Under `--date`, the file system still has the real time, so the lock would look old.
  utimesSync(file, new Date(), new Date())
  const work = vi.fn(async () => {})
  const done = withInstallLock(file, work)
  expect(work).not.toHaveBeenCalled()
  rmSync(file)
  await done
  expect(work).toHaveBeenCalledOnce()
  expect(output).toHaveBeenCalledTimes(lines)
})
