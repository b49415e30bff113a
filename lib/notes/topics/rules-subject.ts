// Two topics have the same subject if one title has all the word stems of the other. A single stem matches only short
// titles: "Raft" matches "Raft in production", but "Go" doesn't match "Where does all our build time go?".
const maxStemsForSingleStemMatch = 3
const maxStems = 8

/**
 * Criteria for finding the same subject. `parts` are the subsets of its stems, which match exactly. A longer subject
 * matches if it has all `stems` and at most `longest` stems in total.
 */
export function subjectMatchCriteria(subject: string): { stems: string[]; parts: string[]; longest: number } {
  const stems = subject.split(' ').filter(Boolean)
  const subsets = stems
    .slice(0, maxStems)
    .reduce<string[][]>((found, stem) => found.flatMap((subset) => [subset, [...subset, stem]]), [[]])
  const shortest = stems.length > maxStemsForSingleStemMatch ? 2 : 1
  const parts = subsets.filter(({ length }) => length >= shortest).map((subset) => subset.join(' '))
  return {
    stems,
    parts: [...new Set([subject, ...parts])],
    longest: stems.length === 1 ? maxStemsForSingleStemMatch : 1_000,
  }
}
