import { wordsOf } from '#domains/search/rules-words'

/** What all spellings of a name share: its words, without their order, case and accents. */
export function nameKeyOf(name: string): string {
  return wordsOf(name).sort().join(' ') || name
}

/** In “Chen, Bo”, the first name follows the comma. */
const firstNameOf = (name: string): string | undefined => wordsOf(name.split(',').at(-1) ?? '')[0]

/**
 * Whether two names that come with one address are one person's, as “Bo Chen”, “Chen, Bo” and “Bo” are. Any other part of a
 * name could be a partner's.
 */
export function isSameName(one: string, other: string): boolean {
  const [oneKey, otherKey] = [nameKeyOf(one), nameKeyOf(other)]
  return one !== '' && (oneKey === otherKey || oneKey === firstNameOf(other) || otherKey === firstNameOf(one))
}
