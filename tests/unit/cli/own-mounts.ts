import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'

const unshare = ['--mount', '--map-root-user']

/** Whether this machine lets a process have mounts of its own. */
export const mayMount: boolean =
  spawnSync('unshare', [...unshare, 'mount', '-t', 'tmpfs', 'tmpfs', tmpdir()]).status === 0

/** Runs a shell script whose mounts end with it. `$FOLDER` is an empty folder, and `$NODE` is our Node. */
export function withOwnMounts(script: string, settings: Record<string, string> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-mount-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const env = { NODE_ENV: 'test' as const, PATH: process.env.PATH, FOLDER: folder, NODE: process.execPath, ...settings }
  return { folder, ...spawnSync('unshare', [...unshare, 'sh', '-ec', script], { env, encoding: 'utf8' }) }
}

/** Mounts a small disk at `$FOLDER`. */
export const smallDisk = 'mount -t tmpfs -o size=64k tmpfs "$FOLDER"'

/** Leaves no byte on that disk. */
export const fillDisk = 'head -c 65536 /dev/zero > "$FOLDER/filler" 2> /dev/null || true'
