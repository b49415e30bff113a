import { Refusal } from '#lib/cli/command/refusal'
import { git, type SourceCommit } from '#lib/cli/package/source-commit'

/** A state of Quorum's code. `build` is a hash of the sources, and `number` is as in package.json. */
export type Version = SourceCommit & { build: string; number: string }

export function describeVersion({ number, commit, hasChanges }: Version): string {
  if (!commit) return `version ${number}`

  return `commit ${commit.slice(0, 9)} (${number}${hasChanges ? ', with uncommitted changes' : ''})`
}

/** Throws a Refusal unless `next` has all that is installed. Without both commits, only the numbers can tell. */
export function refuseToGoBack(installed: Version, next: Version): void {
  const goesForward =
    installed.commit && next.commit
      ? git('merge-base', '--is-ancestor', '--end-of-options', installed.commit, next.commit) !== null
      : installed.number.localeCompare(next.number, 'en', { numeric: true }) <= 0
  if (goesForward) return

  throw new Refusal(
    `The server runs ${describeVersion(installed)}, which this clone’s ${describeVersion(next)} doesn’t include. Nothing was changed.\n` +
      'Run git pull first. To go back anyway: npm run deploy -- --force',
  )
}
