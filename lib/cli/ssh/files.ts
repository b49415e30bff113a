import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { dataFolder, root, typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { type RunResult, runChildProgram } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'
import type { Flags } from '#lib/cli/setup/questions'
import { siteModeOf } from '#lib/env'
import { npm } from '../bootstrap/npm.mjs'

// The files that deploy uploads, under the names that install.sh expects.

const backupName = 'community.backup.gz'

/** Copies the laptop's files that flags of `setup` name. */
export function addNamedFiles(folder: string, flags: Flags): void {
  const named = {
    [backupName]: flags.backup,
    'smtp-password': flags['smtp-password-file'],
    'settings.env': process.env.QUORUM_ENV_FILE,
  }

  for (const [name, path] of Object.entries(named)) {
    if (path === undefined) continue
    if (!existsSync(typedPath(path))) throw new Refusal(`There is no file ${typedPath(path)} on this computer.`)

    copyFileSync(typedPath(path), join(folder, name))
  }
}

export async function addPackage(folder: string): Promise<void> {
  printStep('building and packing (a minute or two)')

  await keepOnlyFile(join(folder, 'package.tgz'), async (to) => {
    const packed = await npm(process.execPath, root, ['pack', '--ignore-scripts=false', '--pack-destination', to])
    return outputOrRefuse(packed, 'The package could not be made.')
  })
}

/** Says whether the laptop's site moves along, and returns that. */
export async function hasLaptopCommunity(): Promise<boolean> {
  const hasSite = process.env.DATABASE_URL || existsSync(join(laptopData(), 'postgres'))
  const rows = hasSite
    ? await runOnLaptopSite('db', 'SELECT "stage" FROM "Site" WHERE EXISTS (SELECT FROM "Person")')
    : ''
  const { stage } = JSON.parse(/^\{"stage".*/m.exec(rows)?.[0] ?? '{}') as { stage?: string }

  if (stage === 'sample')
    printStep('the laptop’s site is still the sample, so it stays behind, and the server starts empty')
  else
    printStep(
      stage
        ? `the community in ${laptopData()} moves along`
        : 'the laptop has no community, so the server starts empty',
    )

  return stage !== undefined && stage !== 'sample'
}

export function addCommunity(folder: string): Promise<void> {
  return keepOnlyFile(join(folder, backupName), (to) => runOnLaptopSite('backup', to))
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

  renameSync(join(folder, readdirSync(folder).find((name) => name.endsWith('gz')) ?? ''), path)
  rmSync(folder, { recursive: true })
}
