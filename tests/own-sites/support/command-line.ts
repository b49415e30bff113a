import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pidOf } from '#lib/cli/serve/running'

type LocalSite = { folder: string; url: string }

/** The arguments of the process that serves the local site in this folder. Needs Linux. */
export const commandLineOfSite = (site: LocalSite): string[] => readProcessList(site, 'cmdline')

/** The variables that this process was started with, each as NAME=value. */
export const environmentOfSite = (site: LocalSite): string[] => readProcessList(site, 'environ')

function readProcessList({ folder, url }: LocalSite, file: string): string[] {
  const note = join(folder, '.data', 'local', `site-${new URL(url).port}.json`)
  const { signature } = JSON.parse(readFileSync(note, 'utf8'))

  return readFileSync(`/proc/${pidOf(signature)}/${file}`, 'utf8').split('\0')
}
