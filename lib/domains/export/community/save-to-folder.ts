import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fail, ok, type Result } from '#lib/result'
import { isProcessWithSignatureAlive, processSignature } from '../../../programs/processes.mjs'
import type { SaveFile } from './view-export-files.ts'

// Not translated in this file: only the command prints these messages.

/** The temporary subfolder that holds the files until the export is complete. */
const stagingFolder = '.unfinished-export'
/** Files that don't count when checking that a folder is empty: ours, and those that operating systems create. */
const ignoredFiles = [stagingFolder, '.DS_Store', 'Thumbs.db', 'desktop.ini', 'lost+found']

const folderUnusable = (message: string) => fail('conflict', 'folder-unusable', message)

/** Writes all files or none into a new or empty folder, and counts them. Cleans up an interrupted export first. */
export async function saveFilesToFolder(
  folder: string,
  write: (save: SaveFile) => Promise<void>,
  signal?: AbortSignal,
): Promise<Result<number>> {
  try {
    await mkdir(folder, { recursive: true })
    if ((await readdir(folder)).some((name) => !ignoredFiles.includes(name)))
      return folderUnusable(`${folder} is not empty. Name a new or empty folder, so that nothing is overwritten.`)
    const stagingPath = join(folder, stagingFolder)
    const owner = await readFile(join(stagingPath, 'owner'), 'utf8').catch(() => null)
    if (owner && isProcessWithSignatureAlive(owner))
      return folderUnusable(`Another export is writing to ${folder}. Wait for it, or name another folder.`)
    await rm(stagingPath, { recursive: true, force: true })
    await mkdir(stagingPath, { mode: 0o700 })
    return ok(
      await writeStagedFiles(folder, stagingPath, write, signal).finally(() =>
        rm(stagingPath, { recursive: true, force: true }),
      ),
    )
  } catch (error) {
    const advice = fileErrorMessage((error as NodeJS.ErrnoException).code, folder)
    if (advice) return folderUnusable(advice)
    throw error
  }
}

async function writeStagedFiles(
  folder: string,
  stagingPath: string,
  write: (save: SaveFile) => Promise<void>,
  signal?: AbortSignal,
): Promise<number> {
  await writeFile(join(stagingPath, 'owner'), processSignature(process.pid))
  // Only the owner may open private/, so that other system users, such as a web server, can't read personal data.
  await mkdir(join(stagingPath, 'private'), { mode: 0o700 })
  const topLevelNames = new Set<string>()
  let count = 0
  await write(async ({ path, content }) => {
    await mkdir(dirname(join(stagingPath, path)), { recursive: true })
    await writeFile(join(stagingPath, path), content, { flag: 'wx', signal })
    topLevelNames.add(path.split('/')[0] ?? path)
    count += 1
  })
  for (const name of topLevelNames) await rename(join(stagingPath, name), join(folder, name))
  return count
}

function fileErrorMessage(code: string | undefined, folder: string): string | null {
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return `There is no room left in ${folder}, so nothing was exported. Make room, or name a folder on another disk.`
  if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS')
    return `This account may not write to ${folder}. Name another folder.`
  return code === 'ENOTDIR' || code === 'EEXIST' ? `${folder} is not a folder. Name a new or empty one.` : null
}
