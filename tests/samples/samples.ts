import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { needs } from '#tests/support/runner/needs'

/**
 * A folder of other communities' real files, which are not in the repository: SAMPLES_DIR, or a path relative to it. `options`
 * skips a test if the folder is missing.
 */
export function sampleFolder(path = '.') {
  const { SAMPLES_DIR: base = '' } = process.env
  const folder = join(base, path)
  return { folder, options: needs('other communities’ files in SAMPLES_DIR', base && existsSync(folder)) }
}
