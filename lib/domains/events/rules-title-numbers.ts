// These patterns find a title's number: "#04" anywhere, or digits at the end or before ":" or a dash. The second one
// skips years, times and versions.
const hashNumber = /^(?<before>.*(?:[#＃第]|№ ?))(?<number>\d{1,6})(?<after>(?!\d).*)$/su
const trailingNumber =
  /^(?<before>.*(?<![\d.,:/\-–]))(?<!\d)(?!(?:19|20)\d\d(?!\d))(?<number>\d{1,6})(?<after>\s*|\s*:(?!\d).*|\s+[–—-]\s.*)$/su

type SplitTitle = { before: string; number: string; after: string }

/** Splits a title at its number, such as 4 in "Chat #04"; null if it has none. */
export function splitTitleAtNumber(title: string): SplitTitle | null {
  const { before, number, after } = (hashNumber.exec(title) ?? trailingNumber.exec(title))?.groups ?? {}
  return before !== undefined && number !== undefined && after !== undefined ? { before, number, after } : null
}

export function numbersWithSamePrefix({ before }: SplitTitle, titles: readonly string[]): number[] {
  return titles.flatMap((title) => {
    const found = splitTitleAtNumber(title)
    return found?.before.toLowerCase() === before.toLowerCase() ? [Number(found.number)] : []
  })
}

const countWord =
  /\b(?:no|nr|number|part|episode|session|edition|round|vol|volume|week|meetup|meeting|chat|coffee|talk|night)\.? ?$/i
const placeWord = /\b(?:at|pier|room|suite|floor|hall|building|studio)\b|@/i

/**
 * Finds the number in a title if it counts a series' events: "Chat #4" and "Episode 4", but not "Coffee at Pier 39" or
 * "Java 21". Other numbers qualify if they are zero-padded, or if `titles` has the same title with several numbers.
 */
export function editionNumberOf(title: string, titles: readonly string[]): SplitTitle | null {
  const found = splitTitleAtNumber(title)
  if (!found || /[#＃№第]$|№ $/.test(found.before) || countWord.test(found.before)) return found
  if (placeWord.test(found.before)) return null
  return found.number.startsWith('0') || new Set(numbersWithSamePrefix(found, titles)).size > 1 ? found : null
}

/** Rebuilds a title with another number, keeping any zero padding. */
export function titleWithNumber({ before, number, after }: SplitTitle, next: number): string {
  return `${before}${String(next).padStart(number.startsWith('0') ? number.length : 1, '0')}${after}`
}

/** "Chat #04" becomes "Chat #05", or the next free number. A title without such a number stays the same. */
export function titleWithNextFreeNumber(title: string, titles: readonly string[]): string {
  const own = editionNumberOf(title, titles)
  if (!own) return title
  const taken = new Set(numbersWithSamePrefix(own, titles))
  let next = Number(own.number) + 1
  while (taken.has(next)) next++
  return titleWithNumber(own, next)
}
