import type { Source } from '#tests/architecture/files'
import { affectedBy, findUsedByAll } from '#tests/commands/testing/affected'

/** What `npm run check` does. `changed` is null if it checks the whole project. */
export type CheckPlan = { changed: string[] | null; unitFiles: string[]; intro: string; leftOut: string[] }

/** The paths of the unit files, by whether `check` may run them. */
type UnitFiles = { usual: string[]; tooLong: string[] }

const otherKinds = 'integration and browser tests: npm test, npm run test:slow'

const isUnitFile = (path: string) => /^tests\/(?:unit\/.*|architecture)\.test\.tsx?$/.test(path)
const isTestFile = (path: string) => /^tests\/.*\.(?:test|spec)\.tsx?$/.test(path)
const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`

/** Plans to check what these files affect. Without any, or if all tests depend on one, that is the whole project. */
export function planCheck(changed: string[], sources: Source[]): CheckPlan {
  if (changed.length === 0) return planWholeCheck(sources)

  const usedByAll = findUsedByAll(changed)
  if (!usedByAll) return planPartialCheck(changed, sources)

  const whole = planWholeCheck(sources)
  return { ...whole, intro: `${whole.intro}, because ${usedByAll} has changed` }
}

/** Plans to check all types and lint, and all unit files but the longest. */
export function planWholeCheck(sources: Source[]): CheckPlan {
  const { usual, tooLong } = unitFilesOf(sources)
  const leftOut = [`${counted(tooLong.length, 'long unit file')}, and ${otherKinds}`]

  return { changed: null, unitFiles: usual, intro: 'checking the whole project', leftOut }
}

function planPartialCheck(changed: string[], sources: Source[]): CheckPlan {
  const { usual, tooLong } = unitFilesOf(sources)
  const affected = affectedBy(changed, sources)

  const unitFiles = [...usual.filter((path) => affected.has(path)), ...tooLong.filter((path) => changed.includes(path))]
  const intro = `checking ${counted(changed.length, 'changed file')}, with ${counted(unitFiles.length, 'unit file')}`

  const unaffected = usual.filter((path) => !affected.has(path))
  const affectedButLong = tooLong.filter((path) => affected.has(path) && !unitFiles.includes(path))
  const otherTests = sources
    .map(({ path }) => path)
    .filter((path) => changed.includes(path) && isTestFile(path) && !isUnitFile(path))
  const leftOut = [
    `${counted(unaffected.length, 'unaffected unit file')}, and the lint of unchanged files: npm run check -- --all`,
    otherKinds,
    ...commandFor('affected, but too long for check', affectedButLong),
    ...commandFor('changed, but no unit file', otherTests),
  ]
  return { changed, unitFiles, intro, leftOut }
}

function unitFilesOf(sources: Source[]): UnitFiles {
  const unit = sources.filter(({ path }) => isUnitFile(path))
  const tooLong = unit.filter(({ text }) => /^\/\/ @not-in-check\b/m.test(text)).map(({ path }) => path)

  return { usual: unit.map(({ path }) => path).filter((path) => !tooLong.includes(path)), tooLong }
}

/** A line with the command that runs these files; none without files. */
function commandFor(reason: string, files: string[]): string[] {
  return files.length > 0 ? [`${reason}: npm run check -- ${files.join(' ')}`] : []
}
