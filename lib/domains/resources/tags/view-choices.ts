import { tagKey } from '#lib/text/tag-key'
import { comma, fold } from '#lib/text/unicode'

const choicesShown = 8

/** Words that begin with this many of the same letters are likely forms of one word, as "resiliency" and "resilience". */
const stemLength = 5

/** A tag to offer, and the text of the field once it is chosen. */
export type TagChoice = { name: string; text: string }

/**
 * The existing tags to offer for the text of a tags field, in the order of `existing`. Those that resemble an unfinished
 * last tag replace it. Otherwise each is added at the end.
 */
export function tagChoicesFor(text: string, existing: readonly string[]): TagChoice[] {
  const parts = text.split(comma).map((part) => part.trim())
  const typedKeys = parts.map(tagKey)
  const unused = existing.filter((name) => !typedKeys.includes(tagKey(name)))

  const last = typedKeys.at(-1) ?? ''
  const isUnfinished = last !== '' && !existing.some((name) => tagKey(name) === last)
  const similar = isUnfinished ? unused.filter((name) => resembles(name, last)) : []

  const kept = (similar.length > 0 ? parts.slice(0, -1) : parts).filter(Boolean)
  const names = similar.length > 0 ? similar : unused
  return names.slice(0, choicesShown).map((name) => ({ name, text: `${[...kept, name].join(', ')}, ` }))
}

/** Ignores accents: they make another tag, but one that the writer may have meant. */
function resembles(name: string, unfinished: string): boolean {
  const key = tagKey(fold(name))
  const typed = tagKey(fold(unfinished))

  return `-${key}`.includes(`-${typed}`) || key.startsWith(typed.slice(0, Math.max(stemLength, typed.length - 3)))
}
