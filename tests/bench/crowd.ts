import { arrivals, invited, members } from '#tests/bench/arrivals'
import type { Findings, Part } from '#tests/bench/bench'
import { measureConfirms } from '#tests/bench/confirms'
import { measureStorm } from '#tests/bench/storm'
import { measureTables } from '#tests/bench/tables'
import { visits } from '#tests/bench/visits'
import { measureVotes } from '#tests/bench/votes'

/** Runs these parts with at most three rounds, to keep the whole run short. */
function inShort(...parts: Part[]): Part {
  return async (given) => {
    const bench = { ...given, size: { ...given.size, rounds: Math.min(given.size.rounds, 3), otherStorms: [] } }
    const all: Findings = { rows: [], notes: [] }
    for (const measure of parts) {
      if (measure.name) bench.say(`crowd: ${measure.name.replace('measure', '').toLowerCase()}`)
      const { rows, notes } = await measure(bench)
      all.rows.push(...rows)
      all.notes.push(...notes)
      await bench.stops.closeAll()
    }
    return all
  }
}

/** Alone, the votes get more rounds: a round's p99 depends on its few slowest votes. */
const measureVotesAlone: Part = (bench) =>
  measureVotes({ ...bench, size: { ...bench.size, rounds: bench.size.voteRounds } })

/** The rush after an invitation: everyone opens the page, RSVPs and votes. Members come first, while all sites are equally warm. */
export const measureCrowd = inShort(
  arrivals(members, visits, invited),
  measureConfirms,
  measureVotes,
  measureTables,
  measureStorm,
)

/** Its pieces, to run alone. */
export const crowdPieces: Readonly<Record<string, Part>> = {
  'crowd:arrivals': inShort(arrivals(members, visits, invited)),
  'crowd:members': inShort(arrivals(members)),
  'crowd:visits': inShort(arrivals(visits)),
  'crowd:invited': inShort(arrivals(invited)),
  'crowd:confirms': inShort(measureConfirms),
  'crowd:votes': measureVotesAlone,
  'crowd:tables': inShort(measureTables),
  'crowd:storm': inShort(measureStorm),
}
