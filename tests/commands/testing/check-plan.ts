import type { Source } from '#tests/architecture/files'
import { affectedBy, findUsedByAll } from '#tests/commands/testing/affected'
import { hasMark } from '#tests/support/runner/tiers'

/** What `npm run check` does. `changed` is null if it checks all types and lints all files. */
export type CheckPlan = { changed: string[] | null; unitFiles: string[]; intro: string; leftOut: string[] }

const isUnitFile = ({ path }: Source) => /^tests\/(?:unit\/.*|architecture)\.test\.tsx?$/.test(path)
const isTestFile = (path: string) => /^tests\/.*\.(?:test|spec)\.tsx?$/.test(path)
const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`

/** Plans to check what these files affect. Without any, or if all depend on one of them, it plans to check all. */
export function planCheck(changed: string[], sources: Source[]): CheckPlan {
  const unit = sources.filter(isUnitFile)
  const inCheck = unit.filter(({ path, text }) => changed.includes(path) || !hasMark(text, 'not-in-check'))
  const allUnitFiles = inCheck.map(({ path }) => path)

  const usedByAll = findUsedByAll(changed)
  if (changed.length === 0 || usedByAll) {
    const intro = usedByAll ? `checking all files, because ${usedByAll} has changed` : 'checking all files'
    return { changed: null, unitFiles: allUnitFiles, intro, leftOut: [] }
  }

  const affected = affectedBy(changed, sources)
  const unitFiles = allUnitFiles.filter((path) => affected.has(path))
  const intro = `checking ${counted(changed.length, 'changed file')}, with ${counted(unitFiles.length, 'unit file')}`

  const others = allUnitFiles.length - unitFiles.length
  const otherTests = sources.filter(
    ({ path }) => isTestFile(path) && changed.includes(path) && !unitFiles.includes(path),
  )
  const leftOut = [
    `${counted(others, 'unit file')}, and the lint of unchanged files: npm run check -- --all`,
    ...otherTests.map(({ path }) => `a changed test of another kind: npm run check -- ${path}`),
  ]
  return { changed, unitFiles, intro, leftOut }
}
