import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'

/** Creates a data folder for a separate site, with this name prefix. */
export async function makeSiteFolder(prefix: string): Promise<string> {
  const parent = join(root, '.data')
  await mkdir(parent, { recursive: true })
  return mkdtemp(join(parent, prefix))
}

/** Removes the folder with its database. */
export function removeSiteFolder(folder: string): Promise<void> {
  return rm(folder, { recursive: true, force: true })
}
