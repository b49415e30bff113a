import type { User } from '#tests/season/users'
import type { World } from '#tests/season/world'

// Every name and text of a season is a word of its own that ends in "quill", so a search of any result tells what is in it.

/** A name of a user, an address, a name typed at the door, a text on a board, a text in the notes, or feedback. */
export type WordKind = 'name' | 'address' | 'walk-in' | 'topic' | 'note' | 'takeaway' | 'notes' | 'comment'

export type Word = {
  kind: WordKind
  text: string
  /** The name of the user who typed it, or whose it is. */
  by: string
  /** Null for names and addresses, which belong to no event. */
  eventId: string | null
  typedAt: number
  /** For a text on a board: the browser that sent it. */
  typedIn?: User
  anonymous?: boolean
  /** Its author took it back, or deleted it with their account. */
  removed?: true
  /** A topic that came with an RSVP, and is not on the board yet. */
  held?: boolean
  /** For a note: the id of its topic, whose text may be deleted with its author’s account. */
  under?: string
}

/** A text that no one has typed yet. Plant it once the site has accepted it. */
export function newWord(world: World, kind: WordKind, by: string, eventId: string): Word {
  const text = `${kind.charAt(0).toUpperCase()}${kind.slice(1).replace('-', '')}${++world.wordsMade}quill`
  return { kind, text, by, eventId, typedAt: world.time }
}

/** From now on, the oracles look for this word. */
export function plant(world: World, word: Word): void {
  world.words.push(word)
  world.history.push(`    ${word.by} types ${word.text}`)
}

/** Without a sign-in, a member's link owns only what was typed in that browser. */
export const isOwn = (user: User, word: Word): boolean => (user.link ? word.typedIn === user : word.by === user.name)

/** The words of a user: their name, and their address, also after it has changed. */
export function wordsOfUser(name: string): Word[] {
  const own = { by: name, eventId: null, typedAt: 0 }
  return [
    { ...own, kind: 'name', text: name },
    { ...own, kind: 'address', text: `${name.toLowerCase()}@` },
  ]
}

/** The planted words in a value, in order and with repeats. Ignores case, since slugs have none. */
export function wordsIn(world: World, value: unknown): Word[] {
  const text = (typeof value === 'string' ? value : (JSON.stringify(value) ?? '')).toLowerCase()
  return [...text.matchAll(/quill((?:\.new)*@)?/g)].flatMap(({ index, 1: at }) => {
    const found = `${text.slice(Math.max(0, index - 16), index)}quill${at ? '@' : ''}`
    return world.words.find((word) => found.endsWith(word.text.toLowerCase())) ?? []
  })
}

/** Splits a value into what a reader takes as belonging together: the plain fields of one object, or one line of a text. */
export function recordsIn(value: unknown): string[] {
  if (typeof value === 'string') return value.split('\n')
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.flatMap(recordsIn)
  const isPlain = (field: unknown) =>
    typeof field === 'string' ? !field.includes('\n') : typeof field !== 'object' || field instanceof Date
  const { plain = [], nested = [] } = Object.groupBy(Object.values(value), (field) =>
    [field].flat().every(isPlain) ? 'plain' : 'nested',
  )
  return [JSON.stringify(plain), ...nested.flatMap(recordsIn)]
}
