import { paths } from '../paths.ts'
import { findAddresses, shownAs } from './addresses.ts'

/** A run of plain text, or a link. A `[[link]]` has the `name` that it gives, and may name a `heading` there. */
export type Piece = { text: string; href?: string; name?: string; heading?: string }

// Not `rows[[1]]` or `[[ -f file ]]`, which people type without backticks.
const strictName = /(?<![\w\])])\[\[(?!\s)([^[\]|\n]{1,200})(?:\|([^[\]|\n]{1,200}))?\]\]/g
const anyName = /\[\[(?!\s*[|\]])([^[\]|\n]{1,200})(?:\|([^[\]|\n]{1,200}))?\]\]/g

/**
 * Splits plain text at its `[[links]]` and web addresses. A `[[link]]` leads to a page that looks the name up, so it works
 * in emails and on boards too. `strict` leaves out what looks like code.
 */
export function piecesOf(text: string, { strict = true } = {}): Piece[] {
  const pieces: Piece[] = []
  let from = 0
  for (const { 0: found, 1: typed = '', 2: words = '', index } of text.matchAll(strict ? strictName : anyName)) {
    pieces.push(...withAddresses(text.slice(from, index)), named(typed.trim(), words.trim()))
    from = index + found.length
  }
  return [...pieces, ...withAddresses(text.slice(from))].filter((piece) => piece.text !== '')
}

function named(typed: string, words: string): Piece {
  // Not the # of "C#", "Chat #52" or "Issue#5".
  const [, name = typed, heading] = /^(|[^#]+[^#\s])#(\p{L}.*)$/u.exec(typed) ?? []
  if (heading === undefined) return { text: words || name, href: paths.named(name), name }
  if (name === '') return { text: words || heading, href: `#${encodeURIComponent(heading.toWellFormed())}` }
  return { text: words || typed, href: paths.named(name), name, heading }
}

function withAddresses(text: string): Piece[] {
  const pieces: Piece[] = []
  let from = 0
  for (const { at, typed, url } of findAddresses(text)) {
    pieces.push({ text: text.slice(from, at) }, { text: shownAs(typed, url), href: url })
    from = at + typed.length
  }
  return [...pieces, { text: text.slice(from) }]
}
