import { dueSuffix } from '#domains/notes/text/rules-headings'
import { findItemLines } from '#domains/notes/text/rules-item-lines'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { normalizeForMatching } from '#lib/text/find-in-markdown'

// The site writes a name only in brackets after an action. These functions find it there, and remove it.

/** An item of the board. An action has an `owner`, whose `shownName` is null unless the board names them. */
export type OwnedItem = { text: string; owner?: { id: string; shownName: string | null } | undefined }

export const nameKeyOf = normalizeForMatching

/** What stands in brackets after each action that has a line in these notes, apart from its date. Empty if nothing does. */
export function namesAfterActions<Item extends OwnedItem>(markdown: string, items: readonly Item[]): Map<Item, string> {
  const names = findItemLines(markdown.split('\n'), items).flatMap((line) => {
    const rest = line.written.slice(line.written.indexOf(line.words) + line.words.length)
    const name = /^ \((.*?)(?:, )?\)$/.exec(rest.replace(dueSuffix, ''))?.[1] ?? ''
    return line.items.filter(({ owner }) => owner).map((item) => [item, name] as const)
  })
  return new Map(names)
}

/**
 * Removes names from the brackets of every action, however it is worded. Dates and other names stay. So does a name after
 * an action that the board shows with someone of that name.
 */
export function withoutOwnerNames(
  markdown: string,
  items: readonly OwnedItem[],
  isGoneName: (key: string) => boolean,
): string {
  const lines = markdown.split('\n')
  // Finding the actions parses the notes, which few saves need.
  if (lines.every((line) => withoutNames(line, isGoneName) === line)) return markdown

  const found = findItemLines(lines, items).filter((line) => line.items.some(({ owner }) => owner))
  const actions = new Set([...found.map(({ at }) => at), ...findActionItems(markdown).flatMap(({ lines }) => lines)])

  const cleaned = lines.map((line, at) => {
    const owners = found.find((one) => one.at === at)?.items.flatMap(({ owner }) => owner?.shownName ?? []) ?? []
    const shown = owners.map(nameKeyOf)
    return actions.has(at) ? withoutNames(line, (key) => isGoneName(key) && !shown.includes(key)) : line
  })
  return cleaned.join('\n')
}

/** What can stand before or after a name: a bracket that is no link's, or what joins two names in the site's languages. */
const boundary = /(?<!\])\(|\)|[,;:] | (?:[&+/–—-]|and|und|y|et|e) /g
const maxBoundariesInName = 6

type Boundary = { from: number; to: number; sign: string; isInBrackets: boolean }

function boundariesOf(line: string): Boundary[] {
  let depth = 0
  return [...line.matchAll(boundary)].map(({ 0: sign, index: from }) => {
    if (sign === '(') depth++
    if (sign === ')') depth = Math.max(0, depth - 1)
    return { from, to: from + sign.length, sign, isInBrackets: depth > 0 }
  })
}

/** A name can have commas and brackets of its own, so each run of parts is tried, the longest first. */
function withoutNames(line: string, isGoneName: (key: string) => boolean): string {
  const boundaries = boundariesOf(line)

  for (const [at, before] of boundaries.entries()) {
    if (!before.isInBrackets) continue

    const ends = boundaries.slice(at + 1, at + 2 + maxBoundariesInName).filter(({ sign }) => sign !== '(')
    const after = ends.findLast(({ from }) => isGoneName(nameKeyOf(line.slice(before.to, from))))
    if (after) return withoutNames(withoutPart(line, before, after), isGoneName)
  }
  return line
}

function withoutPart(line: string, before: Boundary, after: Boundary): string {
  if (before.sign !== '(') return line.slice(0, before.from) + line.slice(after.from)
  if (after.sign !== ')') return line.slice(0, before.to) + line.slice(after.to)

  return line.slice(0, before.from).trimEnd() + line.slice(after.to)
}
