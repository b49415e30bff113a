import type { Bench, Findings } from '#tests/bench/bench'
import { release } from '#tests/bench/clone'
import { addMeetingsAhead, withDatabase } from '#tests/bench/community'
import { type Goal, goals } from '#tests/bench/goals'
import { type Figures, inTurn, pairOf } from '#tests/bench/numbers'
import { openRelease, releaseNote } from '#tests/bench/release'
import { openSite, type Site } from '#tests/bench/site'
import { blow, openBare, openOurs, VOTES } from '#tests/bench/storm'
import { row } from '#tests/bench/table'
import { Chance } from '#tests/faults/chance'

/** A room of ordinary size votes, beside the bare broadcaster and the earlier release. */
export async function measureVotes(bench: Bench): Promise<Findings> {
  const { voters, rounds, stormSeconds } = bench.size
  const ours = await voting(bench, await openSite(bench))
  const bare = async () => blow(bench, voters, await openBare(bench, voters, ours.frameBytes()), momentsOf(voters))
  const oldSite = await openRelease(bench)
  const old = oldSite ? (await voting(bench, oldSite)).run : async () => ({})
  const found = await inTurn(rounds, { ours: ours.run, bare, old })
  const noSlower = { p50: goals.besideRelease, click: goals.besideRelease }
  return {
    rows: [
      ...rowsOf(`${voters} vote`, found.ours, found.bare, { p99: goals.voteToEveryScreen }),
      ...rowsOf(`${voters} vote, beside ${release.name}`, found.ours, found.old, noSlower),
    ],
    notes: [
      `${voters} vote: like the storm, but at random moments within ${stormSeconds} s, the same in each run. CPU: of the ` +
        `serving process and its PostgreSQL; the broadcaster has no database. Medians of ${rounds} rounds. ${releaseNote(oldSite)}`,
    ],
  }
}

/** `run` lets the room vote on a new board of this site. */
async function voting(bench: Bench, site: Site): Promise<{ run(): Promise<Figures>; frameBytes(): number }> {
  const { voters, rounds } = bench.size
  const boards = await withDatabase(site.databaseUrl, (client) => addMeetingsAhead(client, rounds))
  let frameBytes = 0
  return {
    run: async () => {
      const storm = await openOurs(bench, site, boards.shift() ?? '', voters)
      const cpuSeconds = async () => (await site.cpuSeconds()) + (await site.databaseCpuSeconds())
      const figures = await blow(bench, voters, { ...storm, cpuSeconds }, momentsOf(voters))
      frameBytes = storm.readers.frameBytes()
      return figures
    },
    frameBytes: () => frameBytes,
  }
}

/** Random moments, since evenly spread clicks would never wait for each other. */
export function momentsOf(people: number): number[] {
  const chance = new Chance(1)
  return Array.from({ length: people * VOTES }, () => chance.next()).toSorted((one, other) => one - other)
}

function rowsOf(what: string, ours: Figures, yardstick: Figures, limits: Record<string, Goal>): Findings['rows'] {
  const line = (title: string, figure: string, unit: string) =>
    row(`${what}, ${title}`, pairOf(figure, ours, yardstick), unit, limits[figure])
  return [
    line('click to every screen, p50', 'p50', 'ms'),
    line('click to every screen, p99', 'p99', 'ms'),
    line('CPU of each click', 'click', 'ms'),
    line('patches to each reader', 'patches', ''),
  ]
}
