import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { dataFolder, root, typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { type RunResult, runChildProgram } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'
import type { Flags } from '#lib/cli/setup/questions'
import { uploadedBackupName } from '#lib/cli/setup/system'
import { verifyBackup } from '#lib/db/backup/restore'
import { siteModeOf } from '#lib/env'
import { npm } from '../bootstrap/npm.mjs'

// The files that deploy uploads, under the names that install.sh expects.

/** Copies the laptop's files that flags of `setup` name. */
export async function addNamedFiles(folder: string, flags: Flags): Promise<void> {
  const named = {
    [uploadedBackupName]: flags.backup,
    'smtp-password': flags['smtp-password-file'],
    'settings.env': process.env.QUORUM_ENV_FILE,
  }

  for (const [name, path] of Object.entries(named)) {
    if (path === undefined) continue

    const file = typedPath(path)
    if (!statSync(file, { throwIfNoEntry: false })?.isFile())
      throw new Refusal(`There is no file ${file} on this computer.`)

    copyFileSync(file, join(folder, name))
  }

  if (flags.backup) await verifyBackup(typedPath(flags.backup))
}

export async function addPackage(folder: string): Promise<void> {
  printStep('building and packing (a minute or two, or twice that on a slow machine)')

  await keepOnlyFile(join(folder, 'package.tgz'), async (to) => {
    const packed = await npm(process.execPath, root, ['pack', '--ignore-scripts=false', '--pack-destination', to])
    return outputOrRefuse(packed, 'The package could not be made.')
  })
}

/** The stage of the laptop's site, such as `sample`. Null if there is no site, or it has no people. */
export async function readLaptopStage(): Promise<string | null> {
  if (!process.env.DATABASE_URL && !existsSync(join(laptopData(), 'postgres'))) return null

  const output = await runOnLaptopSite('db', 'SELECT "stage" FROM "Site" WHERE EXISTS (SELECT FROM "Person")')
  const [row] = /^\{"stage".*/m.exec(output) ?? []
  return row ? (JSON.parse(row) as { stage: string }).stage : null
}

export function addCommunity(folder: string): Promise<void> {
  return keepOnlyFile(join(folder, uploadedBackupName), (to) => runOnLaptopSite('backup', to))
}

const laptopData = () => dataFolder(siteModeOf(process.env))

async function runOnLaptopSite(command: string, argument: string): Promise<string> {
  const env = { QUORUM_DATA: laptopData() }
  const result = await runChildProgram(process.execPath, ['lib/cli/bootstrap.mjs', command, argument], { env })

  return outputOrRefuse(result, 'The laptop’s site could not be read.')
}

function outputOrRefuse({ code, output }: RunResult, failure: string): string {
  if (code !== 0) throw new Refusal(`${output.trim()}\n\n${failure} Nothing was changed.`)

  return output
}

/** Lets a command write its one file, whose name it chooses, and gives that file this path. */
async function keepOnlyFile(path: string, write: (folder: string) => Promise<unknown>): Promise<void> {
  const folder = `${path}.new`
  mkdirSync(folder)
  await write(folder)

  const name = readdirSync(folder).find((one) => one.endsWith('gz'))
  if (!name) throw new Refusal(`No file was written for ${basename(path)}. Nothing was changed.`)

  renameSync(join(folder, name), path)
  rmSync(folder, { recursive: true })
}
