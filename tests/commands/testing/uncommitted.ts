import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'

/**
 * The files in this clone that differ from the last commit: edited, staged, new or deleted. A renamed file has both of
 * its paths. Empty if git can't tell.
 */
export function uncommittedFiles(clone: string): string[] {
  // A copy without git may lie inside someone else's repository.
  if (!existsSync(join(clone, '.git'))) return []

  const args = ['status', '--porcelain', '-z', '--untracked-files=all', '--no-renames']
  const { status, stdout } = spawnSync('git', args, { cwd: clone, encoding: 'utf8', maxBuffer: 2 ** 28 })
  if (status !== 0) return []

  // Each entry is two letters for the state, a space, and the path.
  return stdout.split('\0').flatMap((entry) => entry.slice(3) || [])
}
