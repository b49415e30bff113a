import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pidOf } from '#lib/cli/serve/running'

/** The arguments of the process that serves the local site in this folder. Needs Linux. */
export function commandLineOfSite({ folder, url }: { folder: string; url: string }): string[] {
  const note = join(folder, '.data', 'local', `site-${new URL(url).port}.json`)
  const { signature } = JSON.parse(readFileSync(note, 'utf8'))

  return readFileSync(`/proc/${pidOf(signature)}/cmdline`, 'utf8').split('\0')
}
