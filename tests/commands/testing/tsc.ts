import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type RunResult, runTool } from '#lib/cli/command/run'

/** What we read of tsc's cache. The two lists have the same order. */
type Cache = { fileNames?: string[]; fileInfos?: (string | { version: string; affectsGlobalScope?: boolean })[] }

/** Not tsc's usual file, which `npx tsc` could fill with wrong results. */
const cacheOf = (project: string) => join(project, '.data', 'types.tsbuildinfo')

/** Checks the types of the project in this folder, without the results of earlier runs. */
export function runTscAnew(project: string): Promise<RunResult> {
  rmSync(cacheOf(project), { force: true })
  return runTsc(project)
}

/**
 * The same with the last run's results, unless global declarations have changed, as Next's do for a new page. In that
 * case TypeScript 7.0 can keep the old result of a file whose imports have changed too.
 */
export async function runTscIncrementally(project: string): Promise<RunResult> {
  const before = globalDeclarationsOf(project)
  if (before === null) return runTscAnew(project)

  const run = await runTsc(project)
  return globalDeclarationsOf(project) === before ? run : runTscAnew(project)
}

function runTsc(project: string): Promise<RunResult> {
  return runTool('tsc', ['--project', project, '--tsBuildInfoFile', cacheOf(project), '--checkers', '2'])
}

/** The names and hashes of the files with global declarations in the last run; null without a readable cache. */
function globalDeclarationsOf(project: string): string | null {
  try {
    const { fileNames = [], fileInfos = [] }: Cache = JSON.parse(readFileSync(cacheOf(project), 'utf8'))
    const globals = fileInfos.flatMap((info, at) =>
      typeof info === 'object' && info.affectsGlobalScope ? `${fileNames[at]} ${info.version}` : [],
    )
    return globals.toSorted().join('\n')
  } catch {
    return null
  }
}
