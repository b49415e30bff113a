import type { Bench } from '#tests/bench/bench'
import { release, releaseClone } from '#tests/bench/clone'
import { openSite, type Site } from '#tests/bench/site'

/** Starts the earlier release; null if it is not available. */
export async function openRelease(bench: Bench): Promise<Site | null> {
  const clone = await releaseClone()
  if (!clone) return null
  bench.say(`starting release ${release.name} in ${clone}; the first time, that installs and builds it`)
  return { ...(await openSite(bench, undefined, { clone })), isRelease: true }
}

/** The note that says how the release was measured, or why not. */
export function releaseNote(site: Site | null): string {
  return site
    ? `Release ${release.name} (${release.commit}) gets the same work in turn, with its own packages, build and database.`
    : `Release ${release.name} was not measured: this clone lacks the commit ${release.commit}.`
}
