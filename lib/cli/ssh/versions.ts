import { Refusal } from '#lib/cli/command/refusal'
import { git, type SourceCommit } from '#lib/cli/package/source-commit'
import { previousRelease } from '#lib/db/migrate/previous-release'

/** A state of Quorum's code. `build` is a hash of the sources, and `number` is as in package.json. */
export type Version = SourceCommit & { build: string; number: string }

export function describeVersion({ number, commit, hasChanges }: Version): string {
  if (!commit) return `version ${number}`

  return `commit ${commit.slice(0, 9)} (${number}${hasChanges ? ', with uncommitted changes' : ''})`
}

const isAtMost = (number: string, other: string) => number.localeCompare(other, 'en', { numeric: true }) <= 0

/** False also if this clone lacks one of the commits. */
const isPartOf = (commit: string, later: string) =>
  git('merge-base', '--is-ancestor', '--end-of-options', commit, later) !== null

/** Whether a version may serve beside this one. The commits that led to the previous release have its number already. */
export function mayOverlap({ number, commit }: Version): boolean {
  if (commit && isPartOf(commit, `${previousRelease.commit}^`)) return false

  return isAtMost(previousRelease.number, number)
}

/** Throws a Refusal unless `next` has all that is installed. Without both commits, only the numbers can tell. */
export function refuseToGoBack(installed: Version, next: Version): void {
  const goesForward =
    installed.commit && next.commit ? isPartOf(installed.commit, next.commit) : isAtMost(installed.number, next.number)
  if (goesForward) return

  throw new Refusal(
    `The server runs ${describeVersion(installed)}, which this clone’s ${describeVersion(next)} doesn’t include. Nothing was changed.\n` +
      'Run git pull first. To go back anyway, by one release at most: npm run deploy -- --force',
  )
}
