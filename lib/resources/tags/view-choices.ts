import { tagSlug } from '#lib/paths'
import { comma, fold } from '#lib/unicode'

const choicesShown = 8

/** Words that begin with this many of the same letters are likely forms of one word, as "resiliency" and "resilience". */
const stemLength = 5

const keyOf = (name: string) => tagSlug(fold(name))

/** A tag to offer, and the text of the field once it is chosen. */
export type TagChoice = { name: string; text: string }

/**
 * The existing tags to offer for the text of a tags field, in the order of `existing`. Those that resemble an unfinished
 * last tag replace it. Otherwise each is added at the end.
 */
export function tagChoicesFor(text: string, existing: readonly string[]): TagChoice[] {
  const parts = text.split(comma).map((part) => part.trim())
  const typedKeys = parts.map(keyOf)
  const unused = existing.filter((name) => !typedKeys.includes(keyOf(name)))

  const last = typedKeys.at(-1) ?? ''
  const isUnfinished = last !== '' && !existing.some((name) => keyOf(name) === last)
  const similar = isUnfinished ? unused.filter((name) => resembles(keyOf(name), last)) : []

  const kept = (similar.length > 0 ? parts.slice(0, -1) : parts).filter(Boolean)
  const names = similar.length > 0 ? similar : unused
  return names.slice(0, choicesShown).map((name) => ({ name, text: `${[...kept, name].join(', ')}, ` }))
}

function resembles(key: string, typed: string): boolean {
  return `-${key}`.includes(`-${typed}`) || key.startsWith(typed.slice(0, Math.max(stemLength, typed.length - 3)))
}
