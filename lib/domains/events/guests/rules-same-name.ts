import { wordsOf } from '#domains/search/rules-words'

/** What all spellings of a name share: its words, without their order, case and accents. */
export function nameKeyOf(name: string): string {
  return wordsOf(name).sort().join(' ') || name
}

/** The key of the first name in “Bo Chen” or “Chen, Bo”. “Bo +1” has none, nor has a name so long that it may be a couple's. */
function firstNameOf(name: string): string | undefined {
  const words = name.split(',').toReversed().join(' ').trim().split(/\s+/)
  const isPlainName = words.length <= 3 && words.every((word) => /^\p{L}/u.test(word))

  return isPlainName ? nameKeyOf(words[0] ?? '') : undefined
}

/**
 * Whether two names that come with one address are one person's, as “Bo Chen”, “Chen, Bo” and “Bo” are. Any other part of a
 * name could be a partner's.
 */
export function isSameName(one: string, other: string): boolean {
  const [oneKey, otherKey] = [nameKeyOf(one), nameKeyOf(other)]
  return one !== '' && (oneKey === otherKey || oneKey === firstNameOf(other) || otherKey === firstNameOf(one))
}
