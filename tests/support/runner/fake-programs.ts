import { chmodSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'

/** A folder with a shell script for each of these programs, until the end of the test. */
export function fakePrograms(scripts: Record<string, string>): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorum-bin-')))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  chmodSync(folder, 0o755)
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  return folder
}

/** A micromamba that cannot download anything, and says which proxy it was given. */
export const offlineMicromamba = '[ "$1" = --version ] || { echo "Download error (proxy: $https_proxy)"; exit 1; }'
