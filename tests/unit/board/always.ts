import * as fc from 'fast-check'
import { type History, type Played, play } from '#tests/unit/board/histories'

/**
 * Plays random histories once, for all properties that are checked on them. If one fails, fast-check takes over and
 * reports the shortest history that breaks it.
 */
export function playOnce(
  histories: fc.Arbitrary<History>,
  numRuns: number,
): (holds: (played: Played, history: History) => void) => Promise<void> {
  const { seed = 1 } = fc.readConfigureGlobal()
  let runs: [Played, History][] | undefined
  return async (holds) => {
    runs ??= (await fc.sample(histories, { seed, numRuns })).map((history) => [play(history), history])
    try {
      for (const run of runs) holds(...run)
    } catch (error) {
      await fc.assert(
        fc.property(histories, (history) => holds(play(history), history)),
        { seed, numRuns },
      )
      throw error
    }
  }
}
