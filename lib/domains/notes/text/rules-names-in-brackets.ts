import { dueSuffix } from './rules-headings.ts'

// Cuts names out of a line's brackets, and leaves the rest readable.

/** Whether some words are a name that must go, or one that stays, even if a part of it is the other kind. */
export type NameTest = (words: string) => 'gone' | 'shown' | undefined

const address = /https?:\/\/[^\s<>)]+/
const bracket = /(?<!\])\(|\)/
/** Spaces and signs between words, with "and" in the site's languages. */
const gap = /(?:['’]s\b|[\s,;:/&+?!@.–—]|(?<= )(?:-|and|und|y|et|e)(?= ))+/
const addressOrBoundary = new RegExp(`(${address.source})|${bracket.source}|${gap.source}`, 'g')

const maxBoundariesInName = 12

/** A bracket or a gap. `isInBrackets` is true if the words after it are. */
type Boundary = { from: number; to: number; sign: string; isInBrackets: boolean }

function boundariesOf(line: string): Boundary[] {
  let depth = 0
  return [...line.matchAll(addressOrBoundary)].flatMap(({ 0: sign, 1: isAddress, index: from }) => {
    if (sign === '(') depth++
    if (sign === ')') depth = Math.max(0, depth - 1)
    return isAddress ? [] : { from, to: from + sign.length, sign, isInBrackets: depth > 0 }
  })
}

/** A name can have spaces, commas and brackets of its own, so each run of words is tried, the longest first. */
export function withoutNamesInBrackets(line: string, test: NameTest): string {
  const boundaries = boundariesOf(line)
  // "May" can be a name too.
  const dueAt = dueSuffix.exec(line)?.index ?? line.length
  let shownUntil = 0

  for (const [at, before] of boundaries.entries()) {
    if (!before.isInBrackets || before.to < shownUntil || before.to >= dueAt) continue

    const stateUpTo = ({ from }: Boundary) => test(line.slice(before.to, from))
    const after = boundaries.slice(at + 1, at + 1 + maxBoundariesInName).findLast(stateUpTo)
    if (after && stateUpTo(after) === 'gone') return withoutNamesInBrackets(withoutPart(line, before, after), test)

    shownUntil = after?.from ?? shownUntil
  }
  return line
}

/** Cuts the words between two boundaries, with one of the gaps. Brackets go once they have no words. */
function withoutPart(line: string, before: Boundary, after: Boundary): string {
  const isFirst = before.sign === '('
  const start = line.slice(0, isFirst ? before.to : before.from)
  const end = line.slice(isFirst && after.sign !== ')' ? after.to : after.from)

  const emptyEnd = start.endsWith('(') ? /^[^\p{L}\p{N}()]*\)/u.exec(end)?.[0] : undefined
  return emptyEnd ? start.slice(0, -1).trimEnd() + end.slice(emptyEnd.length) : start + end
}
