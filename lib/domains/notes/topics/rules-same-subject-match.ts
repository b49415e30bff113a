// Two topics have the same subject if one title has all the word stems of the other. A title with one stem matches only
// titles of up to this many: "Raft" matches "Raft in production", but "Go" not "Where does all our build time go?".
const maxStemsForSingleStemMatch = 3
const maxStems = 8

/**
 * The criteria for finding topics on the same subject. A topic matches if its subject equals one of `parts` (subsets of
 * this subject's word stems), or if it contains all `stems` and has at most `longest` stems.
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
