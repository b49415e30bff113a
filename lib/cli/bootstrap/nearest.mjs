// Finds the suggestion in "Did you mean …?" after a mistyped command, option or setting.

/**
 * The known word with the smallest edit distance, if it is close enough.
 * @type {(word: string, known: readonly string[]) => string | null}
 */
export function closestMatch(word, known) {
  const ranked = known.map((name) => ({ name, edits: editDistance(word, name) })).sort((a, b) => a.edits - b.edits)
  return ranked.find(({ edits }) => edits <= Math.max(2, Math.floor(word.length / 3)))?.name ?? null
}

/**
 * The edit distance (Levenshtein).
 * @type {(one: string, other: string) => number}
 */
function editDistance(one, other) {
  let row = [...Array(other.length + 1).keys()]
  for (let at = 1; at <= one.length; at += 1) {
    const next = [at]
    for (let to = 1; to <= other.length; to += 1) {
      const [left = 0, above = 0, diagonal = 0] = [next[to - 1], row[to], row[to - 1]]
      next[to] = Math.min(left + 1, above + 1, diagonal + (one[at - 1] === other[to - 1] ? 0 : 1))
    }
    row = next
  }
  return row[other.length] ?? 0
}
