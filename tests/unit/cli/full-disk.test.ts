import { describe, expect, it } from 'vitest'
import { needs } from '#tests/support/runner/needs'
import { fillDisk, mayMount, smallDisk, withOwnMounts } from '#tests/unit/cli/own-mounts'

const onFullDisk = (SCRIPT: string) =>
  withOwnMounts(`${smallDisk}; ${fillDisk}; QUORUM_DATA="$FOLDER" "$NODE" --input-type=module --eval "$SCRIPT"`, {
    SCRIPT,
  })

describe('on a full disk', needs('mount namespaces', mayMount), () => {
  it('a lock still excludes others, replaces that of a dead process, and leaves no file', () => {
    const { stdout, stderr } = onFullDisk(`
      import { readdirSync, symlinkSync } from 'node:fs'
      import { withLock } from './lib/db/embedded/lock-file.ts'
      const file = process.env.FOLDER + '/postgres.lock'
      symlinkSync(process.pid + '-1', file)
      const second = await withLock(file, () => withLock(file, async () => 'taken twice', 0).catch((error) => error.name))
      console.log(second, readdirSync(process.env.FOLDER).join())`)
    expect([stdout, stderr]).toEqual(['EmbeddedError filler\n', ''])
  })

  it('a command that fails names the folder', () => {
    const { folder, status, stderr } = onFullDisk(`
      import { writeFileSync } from 'node:fs'
      import { runCommand } from './lib/cli/command/steps.ts'
      await runCommand(async () => writeFileSync(process.env.FOLDER + '/id', 'x'))`)
    expect([status, stderr.trim()]).toEqual([1, `The disk with ${folder} is full. Make room there, and try again.`])
  })
})
