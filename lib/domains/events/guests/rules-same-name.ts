import { wordsOf } from '#domains/search/rules-words'

/** What all spellings of a name share: its words, without their order, case and accents. */
export function nameKeyOf(name: string): string {
  return wordsOf(name).sort().join(' ') || name
}

/** Whether two names are surely one person's, as “Bo Chen” and “Chen, Bo” are. A part of a name could be a partner's. */
export function isSameName(one: string, other: string): boolean {
  return one !== '' && nameKeyOf(one) === nameKeyOf(other)
}
